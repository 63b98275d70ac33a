/** What the page says to a newcomer, step by step, in English. */
import { nodeName } from './node-name.ts'

export const enGuide = {
  step: (_node: number): string => 'Press Next round.',
  spread: (_node: number): string => 'The lists fill as the nodes hear of each other. Keep going.',
  choose: (_node: number): string => 'Now select a node.',
  kill: (node: number): string => `Kill ${nodeName(node)}.`,
  wait: (node: number): string => `Keep going, and watch ${nodeName(node)}’s bar drain in every list.`,
  noticed: (_node: number): string =>
    'All nodes have detected it. Real clusters wait longer, to avoid false positives.',
}
