/** The guess input for a question whose answer is a node. */
import './guess.css'
import { useEffect } from 'react'
import type { NodesForm } from '../../../lessons/lesson.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { useRun, useViewState } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import type { GuessProps } from './guess-props.ts'

/** The student picks a node here or in the graph. Afterwards it shows the actual node. */
export function NodesGuess({
  form: { except },
  texts,
  run,
  guess,
  truth,
  isOver,
  change,
}: GuessProps<NodesForm> & { readonly run: RunHandle }) {
  const { lessons } = useMessages()
  const nodes = useRun(run, (state) => state.scenario.nodes)
  const selected = useViewState(run, (viewState) => viewState.selected)
  const guessed = guess?.[0]
  // Selecting a node in the graph counts as a guess.
  useEffect(() => {
    if (change && selected !== null && selected !== guessed && !except.includes(selected)) change([selected])
  }, [change, selected, guessed, except])
  return (
    <fieldset className={change ? 'nodes-guess' : 'nodes-guess read-only'} aria-label={texts.question}>
      {Array.from({ length: nodes }, (_, node) => {
        const marks = [
          guessed === node ? lessons.you : '',
          isOver && truth?.includes(node) ? lessons.thisRun : '',
        ].filter(Boolean)
        return (
          <button
            key={nodeName(node)}
            type="button"
            disabled={!change || except.includes(node)}
            aria-pressed={guessed === node}
            className={isOver && truth?.includes(node) ? 'true' : undefined}
            onClick={() => run.viewState.dispatch({ type: 'select', node })}
          >
            <span translate="no">{nodeName(node)}</span>
            {marks.length > 0 && <small>{marks.join(' · ')}</small>}
          </button>
        )
      })}
    </fieldset>
  )
}
