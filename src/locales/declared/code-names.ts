/** The names that mean something in a text, as somebody may write them, and what they mean. */
import type { WordTable } from '../table.ts'

export interface Meaning {
  readonly written: string
  readonly means: string
}

/** By the name itself. */
export const CODE_NAMES: WordTable<Meaning> = {
  start: {
    en: { written: 'function start()', means: 'The node has come up.' },
    zh: { written: 'function start()', means: '节点已启动。' },
  },
  resume: {
    en: {
      written: 'function resume()',
      means:
        'The node has come up and remembers its last life. Written resume(last), it begins anew, and last is what it kept then.',
    },
    zh: {
      written: 'function resume()',
      means: '节点已启动，并记得上一次运行的内容。写成 resume(last) 时从头开始，last 是当时保存的内容。',
    },
  },
  onRound: {
    en: { written: 'function onRound()', means: 'A round begins.' },
    zh: { written: 'function onRound()', means: '新的一轮开始。' },
  },
  onAlarm: {
    en: { written: 'function onAlarm()', means: 'The clock has passed alarm, or was set.' },
    zh: { written: 'function onAlarm()', means: '时钟已过 alarm，或被调整。' },
  },
  onTimer: {
    en: { written: 'function onTimer()', means: 'The stopwatch has passed timer.' },
    zh: { written: 'function onTimer()', means: '秒表已过 timer。' },
  },
  onWake: {
    en: { written: 'function onWake()', means: 'The tick has come that the node keeps as wake.' },
    zh: { written: 'function onWake()', means: '到了节点保存在 wake 中的 tick。' },
  },
  onMessage: {
    en: { written: 'function onMessage(from, kind, body)', means: 'A message has come.' },
    zh: { written: 'function onMessage(from, kind, body)', means: '收到一条消息。' },
  },
  onLeave: {
    en: { written: 'function onLeave()', means: 'The node says goodbye.' },
    zh: { written: 'function onLeave()', means: '节点正在离开。' },
  },
  onJoin: {
    en: { written: 'function onJoin(member)', means: 'The node is told to join through a member.' },
    zh: { written: 'function onJoin(member)', means: '节点被告知通过某个成员加入。' },
  },
  onRemove: {
    en: { written: 'function onRemove(member)', means: 'The node is told that a member is gone for good.' },
    zh: { written: 'function onRemove(member)', means: '节点被告知某个成员已永久离开。' },
  },
  now: {
    en: { written: 'now()', means: 'The time of day by the node’s own clock, in ms.' },
    zh: { written: 'now()', means: '节点自己时钟的时间，单位毫秒。' },
  },
  elapsed: {
    en: { written: 'elapsed()', means: 'The ms that have passed by a stopwatch that nobody can set.' },
    zh: { written: 'elapsed()', means: '无人能调整的秒表所经过的毫秒数。' },
  },
  tick: {
    en: { written: 'tick()', means: 'The number of this tick, which no clock gets wrong.' },
    zh: { written: 'tick()', means: '当前 tick 的编号，不受时钟误差影响。' },
  },
  after: {
    en: { written: 'after(ms)', means: 'The tick at which so many ms will have passed.' },
    zh: { written: 'after(ms)', means: '经过若干毫秒后的 tick。' },
  },
  round: {
    en: { written: 'round()', means: 'The number of the round that the node is in.' },
    zh: { written: 'round()', means: '节点所处轮次的编号。' },
  },
  beginRound: {
    en: { written: 'beginRound()', means: 'The next round begins now.' },
    zh: { written: 'beginRound()', means: '下一轮立即开始。' },
  },
  newGeneration: {
    en: {
      written: 'newGeneration()',
      means: 'A number for this life of the node, greater than those of all before it.',
    },
    zh: { written: 'newGeneration()', means: '节点这次运行的编号，大于之前所有运行的编号。' },
  },
  send: {
    en: { written: 'send(member, kind, body)', means: 'Sends a message.' },
    zh: { written: 'send(member, kind, body)', means: '发送一条消息。' },
  },
  pick: {
    en: { written: 'pick(list, count, purpose)', means: 'So many entries of a list, at random.' },
    zh: { written: 'pick(list, count, purpose)', means: '从列表中随机选出若干项。' },
  },
  random: {
    en: { written: 'random(below, purpose)', means: 'A random whole number from 0, below a bound.' },
    zh: { written: 'random(below, purpose)', means: '从 0 开始、小于上限的随机整数。' },
  },
  range: {
    en: { written: 'range(count)', means: 'The whole numbers from 0, so many of them.' },
    zh: { written: 'range(count)', means: '从 0 开始的若干个整数。' },
  },
  perMember: {
    en: { written: 'perMember(value)', means: 'A list with the same number for each member.' },
    zh: { written: 'perMember(value)', means: '为每个成员保存同一个数的列表。' },
  },
  join: {
    en: { written: 'join(a, b)', means: 'The numbers of two such lists, one behind the other.' },
    zh: { written: 'join(a, b)', means: '把两个这样的列表首尾相接。' },
  },
  copy: {
    en: { written: 'copy(value)', means: 'A copy that can be changed by itself.' },
    zh: { written: 'copy(value)', means: '可以单独修改的副本。' },
  },
  min: {
    en: { written: 'min(a, b, …)', means: 'The least of some numbers.' },
    zh: { written: 'min(a, b, …)', means: '几个数中最小的一个。' },
  },
  max: {
    en: { written: 'max(a, b, …)', means: 'The greatest of some numbers.' },
    zh: { written: 'max(a, b, …)', means: '几个数中最大的一个。' },
  },
  floor: {
    en: { written: 'floor(a)', means: 'The whole number at or below.' },
    zh: { written: 'floor(a)', means: '不大于它的最大整数。' },
  },
  abs: {
    en: { written: 'abs(a)', means: 'The number without its sign.' },
    zh: { written: 'abs(a)', means: '去掉正负号的数。' },
  },
  ceil: {
    en: { written: 'ceil(a)', means: 'The whole number at or above.' },
    zh: { written: 'ceil(a)', means: '不小于它的最小整数。' },
  },
  sqrt: {
    en: { written: 'sqrt(a)', means: 'The square root.' },
    zh: { written: 'sqrt(a)', means: '平方根。' },
  },
  exp: {
    en: { written: 'exp(a)', means: 'e to the power of a number.' },
    zh: { written: 'exp(a)', means: 'e 的若干次幂。' },
  },
  log: {
    en: { written: 'log(a)', means: 'The natural logarithm.' },
    zh: { written: 'log(a)', means: '自然对数。' },
  },
  log10: {
    en: { written: 'log10(a)', means: 'The logarithm to base 10.' },
    zh: { written: 'log10(a)', means: '以 10 为底的对数。' },
  },
  mean: {
    en: { written: 'mean(list)', means: 'The mean of some numbers.' },
    zh: { written: 'mean(list)', means: '若干数的平均值。' },
  },
  deviation: {
    en: { written: 'deviation(list)', means: 'How far they lie from it: their standard deviation.' },
    zh: { written: 'deviation(list)', means: '若干数的标准差。' },
  },
  having: {
    en: {
      written: 'having(list, value)',
      means: 'Where a list has a value: having(beliefs, LIVE) are the members that are believed alive.',
    },
    zh: {
      written: 'having(list, value)',
      means: '列表中等于某个值的位置：having(beliefs, LIVE) 是被判断为存活的成员。',
    },
  },
  sorted: {
    en: {
      written: "sorted(list, 'field')",
      means: 'The records of a list, in the order of one of their fields.',
    },
    zh: { written: "sorted(list, 'field')", means: '按某个字段排序的记录列表。' },
  },
}
