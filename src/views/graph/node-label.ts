import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { opinionsOf } from '../../trace/questions/notice.ts'
import { beliefsShown, nameOf } from '../beliefs-shown.ts'
import { cellInWords } from '../cell-words.ts'
import { stateInWords } from '../node-state.ts'

/** Returns a node's accessible name: its actual state and the others' beliefs about it. */
export function labelOf(run: Run, node: number, words: Messages): string {
  const { frame, protocol } = run
  const { observer } = run.looks.get()
  const name = nodeName(node)
  if (node >= frame.nodes) return name
  if (observer !== null && node !== observer)
    return `${name}: ${cellInWords(run, { observer, subject: node }, words)}`
  const opinions = opinionsOf(frame, node)
  const sentences = beliefsShown(protocol).map((belief) =>
    words.graph.opinions[nameOf(belief)](opinions[belief] as number),
  )
  return words.graph.node(name, stateInWords(run, node, words), sentences)
}
