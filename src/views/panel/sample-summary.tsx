/** The side panel's cluster summary for a large cluster, whose samples cover one member. */
import { type FormEvent, useId, useState } from 'react'
import { nodeName } from '../../locales/node-name.ts'
import { sampleFigures } from '../../model/figures/status.ts'
import { hasMeaningfulAge, stampName } from '../../model/presenters/stamps.ts'
import { useCluster } from '../../model/read.ts'
import { nextUpdateOf } from '../../model/simulated/followed.ts'
import type { Run, RunHandle } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { NumberField } from '../fields/lazy-number-field.ts'
import { FigureList } from './figure-list.tsx'

export function SampleSummary({ run }: { readonly run: Run }) {
  const counts = useCluster(run)?.overview?.counts
  const t = useMessages()
  const { largeCluster } = t
  const { protocol, frame, viewState } = run
  const id = useId()
  const [typed, setTyped] = useState(Number.NaN)
  if (!counts) return null
  const { node } = counts
  const next =
    viewState.get().followed === null && hasMeaningfulAge(protocol) && nextUpdateOf(run, frame, node)
  const select = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    if (typed < frame.nodes) viewState.dispatch({ type: 'select', node: typed })
  }
  return (
    <section className="belief-truth">
      <div className="sample-tools">
        <form onSubmit={select}>
          <label htmlFor={id}>{largeCluster.node}</label>
          <NumberField
            id={id}
            spec={{ unit: 'member', minimum: 0, maximum: frame.nodes - 1 }}
            value={typed}
            change={setTyped}
          />
          <button type="submit">{largeCluster.select}</button>
        </form>
        {next && (
          <button type="button" onClick={() => viewState.dispatch({ type: 'follow', update: next })}>
            {t.spread.follow(nodeName(node), stampName(protocol, t))}
          </button>
        )}
      </div>
      <dl>
        <FigureList figures={sampleFigures(run, counts, t)} />
      </dl>
    </section>
  )
}

/** Explains what the dots do not show, and announces it: a sample has no events for the live region. */
export function SampleStatus({ run }: { readonly run: RunHandle }) {
  const lines = useCluster(run)?.overview?.status() ?? []
  return (
    <div className="sample-status" aria-live="polite">
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </div>
  )
}
