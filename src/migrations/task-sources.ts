/** Recognises a debugging task by any source that it has started with, so that its drafts are found. */
import { digestOfText } from '../sim/core/records/digest.ts'

/**
 * By task: the digest of each source that it has ever started with. Earlier releases keyed drafts by these
 * sources, so when a task's source changes, add a digest and remove none.
 */
const TASK_SOURCES: Readonly<Record<string, readonly string[]>> = {
  mute: ['3de367420ca2243a', 'b29d09662c7e1102', 'f5d549bebc2d96c0', 'ad760a68fb014c95', '6b393be21feef9ee'],
  unstamped: [
    'acf4a12b881e1df4',
    '855bc8ba088b3827',
    '6bd0166396da788b',
    'bb77899c31062857',
    'a55d62d07c2ec707',
  ],
  backward: [
    '0b605afebaf53c93',
    'fc62359046ed6d19',
    '60f2247f7aa55507',
    '7aaa7139757c800b',
    '853d4527ff592289',
  ],
  thrifty: [
    '37ac68a2c5e9b2ff',
    '6bfb2b9f58f87cdb',
    'd9f8f03d373c0f28',
    '328bc536960771be',
    'ff3062c3c1fafc16',
  ],
  loyal: ['108019e34c51343b', '99fa1b53017f00c8', '8315c2d8c8b948d3', 'ecbd978b3ea3bfbf', 'ee4c71a8b56cb7bf'],
  hoarder: [
    '0f83d69e7bfb1cf3',
    'f14c0867241cf8f2',
    '5de413417023f7cd',
    '3b23e2eb78aa4609',
    '4a764b6b2d9243cf',
  ],
  undead: [
    '7b3db1b4f39eccf5',
    '97a980f57853d879',
    '17677537e4c69652',
    '2aced6b1e14975b2',
    'f619b6b96531df9f',
  ],
  credulous: [
    '8a60757ec80ac379',
    'ec65cede0b9e5d6b',
    'e0cabf3dec064f81',
    '24678686604814c8',
    '655fd1afc7fb15fa',
  ],
  oversleeper: [
    '57f80fa1a1ac004d',
    '4cb290f185da1e40',
    '1bca051fd3f0f430',
    '7f0a964dca8787f8',
    'ca64a3a60b17acfd',
  ],
  punctual: [
    'c7a759a2a4ff158a',
    '41ebb07ab8833503',
    'ba183386a53bfbc5',
    '8514fc55779f1587',
    'b9848c05a165fc9a',
  ],
}

/** Returns the name of the task that starts, or once started, with this source. */
export function taskOfSource(source: string): string | undefined {
  const digest = digestOfText(source)
  return Object.keys(TASK_SOURCES).find((name) => TASK_SOURCES[name]?.includes(digest))
}

export const TASK_KEY_PREFIX = 'task:'

/**
 * Renames the drafts, oldest first, that earlier releases stored under a task's source. If a task has several, the
 * newest gets the name, and the others wait until that one is discarded.
 */
export function withTaskKeys(drafts: Map<string, string>): Map<string, string> {
  for (const [origin, text] of [...drafts].reverse()) {
    const task = taskOfSource(origin)
    if (task === undefined || drafts.has(TASK_KEY_PREFIX + task)) continue
    drafts.delete(origin)
    drafts.set(TASK_KEY_PREFIX + task, text)
  }
  return drafts
}
