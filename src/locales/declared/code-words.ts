/** What stands in a text beside the functions of the language, for whoever has learned to program in Python. */
import type { WordTable } from '../table.ts'
import type { Meaning } from './code-names.ts'

/** By the word or the sign itself. */
export const CODE_WORDS: WordTable<Meaning> = {
  self: {
    en: { written: 'self', means: 'The number of the node that runs this text.' },
    zh: { written: 'self', means: '运行这段代码的节点的编号。' },
  },
  nodes: {
    en: { written: 'nodes', means: 'How many nodes there are, itself among them.' },
    zh: { written: 'nodes', means: '节点总数，包括自己。' },
  },
  seeds: {
    en: { written: 'seeds', means: 'The members that every node is told of at its start.' },
    zh: { written: 'seeds', means: '每个节点启动时就被告知的成员。' },
  },
  memberList: {
    en: {
      written: 'memberList',
      means: 'The member list: for each member its last timestamp or counter. The whole page shows it.',
    },
    zh: { written: 'memberList', means: '成员列表：每个成员最近的时间戳或计数。整个页面都显示它。' },
  },
  beliefs: {
    en: { written: 'beliefs', means: 'What the node believes of each member. The whole page shows it.' },
    zh: { written: 'beliefs', means: '节点对每个成员的判断。整个页面都显示它。' },
  },
  alarm: {
    en: {
      written: 'alarm',
      means: 'When the node looks at its list again: as soon as now() has passed it, onAlarm is called.',
    },
    zh: { written: 'alarm', means: '节点下次检查列表的时间：now() 一超过它，就调用 onAlarm。' },
  },
  timer: {
    en: { written: 'timer', means: 'As soon as elapsed() has passed it, onTimer is called.' },
    zh: { written: 'timer', means: 'elapsed() 一超过它，就调用 onTimer。' },
  },
  wake: {
    en: { written: 'wake', means: 'The tick at which onWake is called.' },
    zh: { written: 'wake', means: '调用 onWake 的 tick。' },
  },
  awake: {
    en: { written: 'awake', means: 'Whether the node begins rounds. Without this name, it does.' },
    zh: { written: 'awake', means: '节点是否开始新的一轮。没有这个名称时，它会开始。' },
  },
  UNKNOWN: {
    en: { written: 'UNKNOWN', means: 'A belief: the node has never heard of the member.' },
    zh: { written: 'UNKNOWN', means: '一种判断：节点从未听说过该成员。' },
  },
  LIVE: {
    en: { written: 'LIVE', means: 'A belief: the member is alive.' },
    zh: { written: 'LIVE', means: '一种判断：该成员存活。' },
  },
  SUSPECT: {
    en: { written: 'SUSPECT', means: 'A belief: the member may be dead, and can still object.' },
    zh: { written: 'SUSPECT', means: '一种判断：该成员可能已失效，仍可反驳。' },
  },
  STALE: {
    en: { written: 'STALE', means: 'A belief: nobody has heard from the member for too long.' },
    zh: { written: 'STALE', means: '一种判断：太久没有收到该成员的消息。' },
  },
  DEAD: {
    en: { written: 'DEAD', means: 'A belief: the member has failed.' },
    zh: { written: 'DEAD', means: '一种判断：该成员已失效。' },
  },
  REMOVED: {
    en: { written: 'REMOVED', means: 'A belief: the member is not in the list any more.' },
    zh: { written: 'REMOVED', means: '一种判断：该成员已不在列表中。' },
  },
  ABSENT: {
    en: { written: 'ABSENT', means: 'Stands where there is no timestamp. It is less than any number.' },
    zh: { written: 'ABSENT', means: '表示没有时间戳。它小于任何数。' },
  },
  Infinity: {
    en: { written: 'Infinity', means: 'Greater than any number: as a time it means never.' },
    zh: { written: 'Infinity', means: '大于任何数；作为时间，表示“永不”。' },
  },
  length: {
    en: { written: 'list.length', means: 'How many entries a list has: len(list) in Python.' },
    zh: { written: 'list.length', means: '列表有多少项，相当于 Python 的 len(list)。' },
  },
  push: {
    en: { written: 'list.push(value)', means: 'Adds it at the end: append in Python.' },
    zh: { written: 'list.push(value)', means: '加到末尾，相当于 Python 的 append。' },
  },
  pop: {
    en: { written: 'list.pop()', means: 'Takes the last entry out.' },
    zh: { written: 'list.pop()', means: '取出最后一项。' },
  },
  shift: {
    en: { written: 'list.shift()', means: 'Takes the first entry out: pop(0) in Python.' },
    zh: { written: 'list.shift()', means: '取出第一项，相当于 Python 的 pop(0)。' },
  },
  splice: {
    en: {
      written: 'list.splice(place, count, value)',
      means: 'Takes so many entries out from there on, and puts the value in if there is one.',
    },
    zh: {
      written: 'list.splice(place, count, value)',
      means: '从该位置取出若干项；给出 value 时把它放进去。',
    },
  },
  concat: {
    en: {
      written: 'list.concat(other)',
      means: 'A new list, with both one behind the other: list + other in Python.',
    },
    zh: { written: 'list.concat(other)', means: '首尾相接的新列表，相当于 Python 的 list + other。' },
  },
  includes: {
    en: { written: 'list.includes(value)', means: 'Whether it is in the list: value in list, in Python.' },
    zh: { written: 'list.includes(value)', means: '列表中是否有它，相当于 Python 的 value in list。' },
  },
  indexOf: {
    en: {
      written: 'list.indexOf(value)',
      means: 'Where it stands in the list, from 0; −1 when it is not there.',
    },
    zh: { written: 'list.indexOf(value)', means: '它在列表中的位置，从 0 开始；不存在时为 −1。' },
  },
  const: {
    en: { written: 'const name = value', means: 'A new name, whose value stays.' },
    zh: { written: 'const name = value', means: '一个新名称，其值不再改变。' },
  },
  let: {
    en: { written: 'let name = value', means: 'A new name, whose value can be changed later.' },
    zh: { written: 'let name = value', means: '一个新名称，其值以后可以改变。' },
  },
  function: {
    en: { written: 'function name(value) { … }', means: 'A new function: def in Python.' },
    zh: { written: 'function name(value) { … }', means: '一个新函数，相当于 Python 的 def。' },
  },
  for: {
    en: { written: 'for (const one of list) …', means: 'Once for each entry: for one in list, in Python.' },
    zh: {
      written: 'for (const one of list) …',
      means: '对每一项执行一次，相当于 Python 的 for one in list。',
    },
  },
  continue: {
    en: { written: 'continue', means: 'On to the next entry, without the rest of the loop.' },
    zh: { written: 'continue', means: '跳过循环中剩下的部分，继续下一项。' },
  },
  '===': {
    en: { written: 'a === b', means: 'Whether both are the same: == in Python.' },
    zh: { written: 'a === b', means: '两者是否相同，相当于 Python 的 ==。' },
  },
  '!==': {
    en: { written: 'a !== b', means: 'Whether they are different: != in Python.' },
    zh: { written: 'a !== b', means: '两者是否不同，相当于 Python 的 !=。' },
  },
  '&&': {
    en: { written: 'a && b', means: 'a and b.' },
    zh: { written: 'a && b', means: '且，相当于 Python 的 and。' },
  },
  '||': {
    en: { written: 'a || b', means: 'a or b.' },
    zh: { written: 'a || b', means: '或，相当于 Python 的 or。' },
  },
  '!': {
    en: { written: '!a', means: 'not a.' },
    zh: { written: '!a', means: '非，相当于 Python 的 not。' },
  },
  '?': {
    en: { written: 'a ? b : c', means: 'b if a is true, else c.' },
    zh: { written: 'a ? b : c', means: 'a 为真时取 b，否则取 c。' },
  },
}
