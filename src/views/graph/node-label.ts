import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { beliefCountsOf } from '../../trace/questions/notice.ts'
import { beliefName, beliefsShown } from '../beliefs-shown.ts'
import { describeCell } from '../cell-words.ts'
import { describeNodeState } from '../node-state.ts'

/** Returns a node's accessible name: its actual state and the others' beliefs about it. */
export function nodeAccessibleName(run: Run, node: number, words: Messages): string {
  const { frame, protocol } = run
  const { observer } = run.viewState.get()
  const name = nodeName(node)
  if (node >= frame.nodes) return name
  if (observer !== null && node !== observer)
    return `${name}: ${describeCell(run, { observer, subject: node }, words)}`
  const opinions = beliefCountsOf(frame, node)
  const sentences = beliefsShown(protocol).map((belief) =>
    words.graph.opinions[beliefName(belief)](opinions[belief] as number),
  )
  return words.graph.node(name, describeNodeState(run, node, words), sentences)
}
