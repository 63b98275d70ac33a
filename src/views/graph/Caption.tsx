import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { useRefresh } from '../use-refresh.ts'
import { usePlayer } from '../use-run.ts'
import { graphCaption } from './narration.ts'

/** One line under the graph that says what is happening in it. Only a step by message is announced. */
export function Caption({ run }: { readonly run: Run }) {
  useRefresh(run)
  const words = useMessages()
  const isAnnounced = usePlayer(run, (state) => state.lastMove === 'message')
  const { phase, text } = graphCaption(run, words)
  return (
    <p className="graph-caption" aria-live={isAnnounced ? 'polite' : 'off'}>
      {phase && <b>{words.narration.phases[phase]}</b>} {text}
    </p>
  )
}
