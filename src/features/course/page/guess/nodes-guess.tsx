/** The guess input for a question whose answer is a node. */
import './guess.css'
import { nodeName } from '../../../../locales/node-name.ts'
import { useRun } from '../../../../model/use-run.ts'
import type { RunHandle } from '../../../../session/session.ts'
import { useMessages } from '../../../../ui/messages.ts'
import type { NodesForm } from '../../lesson.ts'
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
  const guessed = guess?.[0]
  const pick = (node: number): void => {
    change?.([node])
    run.viewState.dispatch({ type: 'select', node })
  }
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
            onClick={() => pick(node)}
          >
            <span translate="no">{nodeName(node)}</span>
            {marks.length > 0 && <small>{marks.join(' · ')}</small>}
          </button>
        )
      })}
    </fieldset>
  )
}
