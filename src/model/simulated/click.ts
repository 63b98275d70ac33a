/** What a click on a node does, in every view of a simulated run. */
import { isEmbedded } from '../../session/page-parts.ts'
import type { Run } from '../../session/session.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { chooseObserver } from '../why/observer.ts'
import { ringedNodeOf } from './ringed-node.ts'

/**
 * The first click shows what the node thinks. If that left another member as the topic, the next click makes this node
 * the topic. A click on a selected node that is the topic deselects it.
 */
export function clickNode(run: Run, node: number): void {
  const { viewState } = run
  const { kind, member } = topicOf(run)
  const { explained } = ringedNodeOf(viewState).get()
  const awaitsExplanation = explained !== null && explained !== node && witnessesFailure(run, node)
  if (viewState.get().selected !== node || awaitsExplanation) inspectNode(run, node)
  else if (member !== node && kind !== 'update') viewState.dispatch({ type: 'highlight', member: node })
  else if (member === node || !hasPresenterButtons(run)) viewState.dispatch({ type: 'select', node: null })
}

/** Selects a node. During a failure, that stays the topic, and Why explains this node's belief. */
export function inspectNode(run: Run, node: number): void {
  if (!witnessesFailure(run, node)) {
    run.viewState.dispatch({ type: 'select', node })
    return
  }
  const { member } = topicOf(run)
  run.viewState.dispatch({ type: 'inspect', node, member })
  if (!run.samples) chooseObserver(run, node, member)
}

/**
 * Whether the node is running, and the panel is about another member's failure. A lesson and a comparison have no Why,
 * so a click there turns to the node at once. A large cluster has none either, but its panel has the detection.
 */
function witnessesFailure(run: Run, node: number): boolean {
  const { frame, protocol, samples, viewState } = run
  const { kind, member } = topicOf(run)
  if (kind === 'update' || node === member || !isRunning(frame, node)) return false
  if (samples) return detectsFailures(protocol) && !isRunning(frame, member)
  return ringedNodeOf(viewState).get().explained !== null
}

/** Without a selection, these buttons act on the focus member, so deselecting another node would aim them elsewhere. */
function hasPresenterButtons({ viewState }: Run): boolean {
  return viewState.get().present && !isEmbedded(viewState.get())
}
