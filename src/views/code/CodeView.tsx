import './code.css'
import { useState } from 'react'
import { readDraft } from '../../run/drafts.ts'
import type { Run } from '../../run/run.ts'
import { later } from '../../ui/later.tsx'
import { useRun } from '../use-run.ts'
import { Reading } from './reading/reading.tsx'
import { textToRead } from './text-to-read.ts'
import { Untold } from './untold.tsx'

const EditPane = later(async () => (await import('./editor/edit-pane.tsx')).EditPane)

interface Props {
  readonly run: Run
}

/** The protocol as the lines that run: one follows a call through them, or changes them. */
export function CodeView({ run }: Props) {
  const scenario = useRun(run, (state) => state.scenario)
  const [isEditing, setEditing] = useState(false)
  /** The line that is changed, from 1; where one began, and what has become of that text. */
  const [place, setPlace] = useState({ line: 1, from: '', text: '' })
  const text = textToRead(scenario)
  // Another text has drafts of its own; so has that of a run that was put in the place of this one.
  const began = scenario.code?.text ?? scenario.protocol
  if (isEditing) {
    const close = (): void => setEditing(false)
    // It stays when the text runs and is changed further; another text begins above.
    const line = began === place.from || began === place.text ? place.line : 1
    const moveTo = (to: number, written: string): void => setPlace({ line: to, from: began, text: written })
    return <EditPane key={began} run={run} began={began} line={line} moveTo={moveTo} close={close} />
  }
  const edit = (from: number): void => {
    setPlace({ line: from, from: began, text: began })
    setEditing(true)
  }
  const draft = readDraft(began)
  return text === null ? (
    <Untold scenario={scenario} edit={() => edit(1)} />
  ) : (
    <Reading run={run} text={text} hasDraft={draft !== null && draft !== text} edit={edit} />
  )
}
