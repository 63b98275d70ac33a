/** The event log, in Chinese. */
import type { Belief } from '../../sim/core/members/belief.ts'
import type { enEvents } from '../en/events.ts'
import type { Believes } from '../en/views.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'
import { zhBelieves } from './views.ts'

const isFirst: Believes = {
  ...zhBelieves,
  stale: (observer, member) => `${nodeName(observer)} 最先将 ${nodeName(member)} 标记为过期`,
  removed: (observer, member) => `${nodeName(observer)} 最先移除 ${nodeName(member)}`,
  suspect: (observer, member) => `${nodeName(observer)} 最先怀疑 ${nodeName(member)}`,
  dead: (observer, member) => `${nodeName(observer)} 最先判定 ${nodeName(member)} 失效`,
}

function byAll(name: string, belief: Belief | null): string {
  switch (belief) {
    case 'stale':
      return `全体已将 ${name} 标记为过期`
    case 'suspect':
      return `全体怀疑 ${name}`
    case 'dead':
      return `全体判定 ${name} 失效`
    case 'removed':
      return `全体已移除 ${name}`
    default:
      return `没有节点再认为 ${name} 存活`
  }
}

function action(name: string, belief: Belief): string {
  switch (belief) {
    case 'stale':
      return `将 ${name} 标记为过期`
    case 'dead':
      return `判定 ${name} 失效`
    case 'removed':
      return `移除 ${name}`
    default:
      return `怀疑 ${name}`
  }
}

export const zhEvents = ({ number }: Format): ReturnType<typeof enEvents> => ({
  happened: {
    killed: (node) => `${nodeName(node)} 被终止`,
    crashed: (node) => `${nodeName(node)} 崩溃`,
    left: (node) => `${nodeName(node)} 离开`,
    quit: (node) => `${nodeName(node)} 退出`,
    froze: (node) => `${nodeName(node)} 被暂停`,
    resumed: (node) => `${nodeName(node)} 恢复运行`,
    firstStart: (node) => `${nodeName(node)} 加入`,
    restarted: (node) => `${nodeName(node)} 重启`,
    agreed: '已收敛：所有判断均正确',
    recovery: '错误的判断已全部纠正',
    refuted: (count, node) => `${count === 1 ? `${nodeName(node)} ` : `${number(count)} 个节点`}发出反驳`,
    stillStopped: {
      down: (what, members) => `${what}，但${members === 1 ? '它' : '它们'}其实已宕机`,
      paused: (what, members) => `${what}，但${members === 1 ? '它' : '它们'}其实已暂停`,
    },
    entryBack: (count, node) => `${count === 1 ? `${nodeName(node)} ` : `${number(count)} 个节点`}的条目重现`,
    onlyPaused: (what) => `${what}，但它只是暂停`,
    joined: (sentences) => `${sentences.join('；')}。`,
    isFirst,
    tie: (count, member, belief) => `${number(count)} 个节点同时${action(nodeName(member), belief)}`,
    falseAlarm: (what) => `误报：${what}`,
    wrongSuspicion: (what) => `错误怀疑：${what}`,
    over: (what) => `已结束：${what}`,
    cutOff: (what) => `网络分区：${what}`,
    byAll: (member, belief) => byAll(nodeName(member), belief),
    doubted: {
      of: (count, member) => `${number(count)} 个节点不再认为 ${nodeName(member)} 存活`,
      by: (observer, count) => `${nodeName(observer)} 不再认为其他 ${number(count)} 个节点存活`,
      all: (count) => `${number(count)} 个节点曾被其他节点怀疑或判定失效`,
    },
    again: {
      one: (observer, member) => `${nodeName(observer)} 重新认为 ${nodeName(member)} 存活`,
      of: (count, member) => `${number(count)} 个节点重新认为 ${nodeName(member)} 存活`,
      by: (observer, count) => `${nodeName(observer)} 重新认为其他 ${number(count)} 个节点存活`,
      all: (count, entries) => `涉及 ${number(count)} 个节点的 ${number(entries)} 个条目恢复为存活`,
    },
  },
  eventLog: {
    none: '暂无事件。',
    noneSuch: '暂无此类事件。',
    seek: (round, seconds) => `跳到${round}（${seconds}）`,
    ahead: (count) => `之后还有 ${number(count)} 条`,
    aheadTitle: '跳到下一条',
    older: (count) => `更早的 ${number(count)} 条`,
    more: (count) => `另有 ${number(count)} 个事件`,
    filter: '筛选事件',
    kinds: { deaths: '启停', noticed: '检测', alarms: '怀疑', agreed: '收敛', faults: '故障' },
    node: '节点',
    everyNode: '所有节点',
  },
})
