/** The side panel's introduction for first-time visitors. */
import './intro.css'
import type { ReactNode } from 'react'
import { workersFor } from '../../sim/core/shards.ts'
import { useMessages } from '../../ui/messages.ts'

interface Props {
  readonly nodes: number
  /** Opens the first lesson. Null while another prompt is shown. */
  readonly learn: (() => void) | null
  /** The next step for a user who has started the lessons. If absent, the first lesson is offered. */
  readonly children?: ReactNode
}

export function Intro({ nodes, learn, children }: Props) {
  const { intro } = useMessages()
  const workers = workersFor(nodes)
  return (
    <section className="intro">
      <h2>{intro.heading}</h2>
      <p>{intro.text(workers < nodes ? workers : null)}</p>
      {children ||
        (learn && (
          <button type="button" className="first-lesson" onClick={learn}>
            <span>{intro.newHere}</span>
            <strong>{intro.lesson}</strong>
          </button>
        ))}
    </section>
  )
}
