/** What the graph's cards say, in Chinese. */
import type { enSentences } from '../en/sentences.ts'
import { type Format, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhSentences = ({ number, countdown, roughly }: Format): ReturnType<typeof enSentences> => {
  const nodes = (count: number): string => `${number(count)} 个节点`
  const crowd = ({ count, isAll }: { count: number; isAll: boolean }): string =>
    `${nodes(count)}${isAll ? '都' : ''}`
  const span = (low: string, high: string): string => (low === high ? low : withSpaces`${low}至${high}`)
  const peer = (member: number | null): string => (member === null ? '对方' : nodeName(member))
  const ages = (rangeMs: readonly number[]): string => {
    const [low, high] = rangeMs.map((ms) => roughly(100 * Math.floor(ms / 100)))
    return span(low as string, high as string)
  }
  return {
    nodes,
    claims: {
      unknown: ({ name }) => [withSpaces`没有${name}的条目`, `${name} 未知`],
      alive: ({ name }) => [withSpaces`认为${name}存活`, `“${name} 存活”`],
      suspect: ({ name }) => [`正在怀疑 ${name}`, `怀疑 ${name}`],
      failed: ({ name }) => [withSpaces`推定${name}已失效`, `“${name} 失效”`],
    },
    removed: ({ name }) => [`已移除 ${name}`],
    undetected: ({ name }) => [`仍认为 ${name} 存活`, `“${name} 存活”`],
    aboutToGiveUp: ({ name }) => [`即将放弃 ${name}`, `将放弃 ${name}`],
    wronglySuspects: ({ name }) => [`错误地怀疑 ${name}`, `怀疑 ${name}`],

    ofSide: { alive: '“存活”', suspect: '“可疑”', failed: '误报失效', unknown: '未知' },

    running: ({ name }) => [`${name} 正在运行`, `${name} 在运行`],
    runningBut: ({ name }) => [`${name} 正在运行，但`, `${name} 在运行`],
    presumedDeadBy: (count) => [`${nodes(count)}推定它已失效`, '却被误报'],
    suspectedBy: (count) => [`${nodes(count)}怀疑它`, '却被怀疑'],

    holds: (kind, value) => [withSpaces`记录的${kind}为 ${value}`, `${kind} ${value}`],
    holdsUntil: (stamp, leftMs) => [`${stamp}，剩 ${countdown(leftMs)}`, stamp],
    givesUp: (leftMs) => [`${countdown(leftMs)}后放弃它`, `剩 ${countdown(leftMs)}`],
    firstTimeout: (leftMs) => [`最早 ${countdown(leftMs)}后超时`, `剩 ${countdown(leftMs)}`],
    suspectsIn: (leftMs) => [`${countdown(leftMs)}后怀疑它`, `剩 ${countdown(leftMs)}`],
    phi: (value, threshold) => [
      `怀疑度 φ ${value}，阈值 ${threshold}`,
      `怀疑度 φ ${value}/${threshold}`,
      `φ ${value}/${threshold}`,
    ],
    phiRises: (value, leftMs) => [`φ ${value}，${countdown(leftMs)}后到阈值`, `剩 ${countdown(leftMs)}`],
    phiDue: (threshold) => [`φ ≥ ${threshold}，等下次检查`, `φ ≥ ${threshold}`],
    unaware: ['尚未检测到', '尚未发现'],
    awaitsAck: ['已发 ping，等待 ack', '等待 ack'],
    suspicion(informant, leftMs) {
      if (informant === null) return ['自己的 ping 没有应答', 'ping 失败']
      const cause = `${nodeName(informant)} 告知`
      if (leftMs === null) return [cause, '被告知']
      const left = countdown(leftMs)
      return [
        `${cause}，${left}后放弃它`,
        `${left}后放弃它`,
        `${number(Math.max(1, Math.ceil(leftMs / 1000)))}秒后放弃`,
      ]
    },
    ownPing: (node) => `${nodeName(node)} 的 ping 失败`,
    untilTold: ['除非收到故障通知', '暂无通知'],
    trustsMonitor: ['以监控节点为准', '暂无通知'],
    reports(reports, majority) {
      const count = `${number(reports)}/${number(majority)}`
      return [`主观下线：${count} 份报告`, `报告 ${count}`]
    },

    stale: ['已过期：更新未及时到达', '已过期：没有更新', '已过期'],
    listedAs: (state) => [withSpaces`把它标记为${state}`, state],
    hasLeft: (member) => [`${nodeName(member)} 已离开集群`, '已离开'],
    noAnswer: (member) => [`${nodeName(member)} 不再应答`, '无应答'],
    noHeartbeat: ['它的心跳已停止', '无心跳'],
    majority: ['客观下线：多数确认', '客观下线'],

    wrong: {
      running: ['误报：它仍在运行', '误报'],
      allRunning: ['误报：对方仍在运行', '误报'],
      paused: ['误报：它已暂停', '误报'],
      cutOff: ['误报：只是被隔离', '误报'],
      back: ['有误：它已恢复', '有误'],
      lateUpdate: ['误报：更新未及时到达', '误报'],
      failedPing: ['误报：应答未及时到达', '误报'],
      clocks: ['误报：时钟不一致', '误报'],
    },
    mistaken: '有误',

    allRunning: '所有节点仍在运行',

    otherMistakes(members, isFocusAccused) {
      const who = members.length > 2 ? nodes(members.length) : members.map(nodeName).join('、')
      return withSpaces`${who}${isFocusAccused ? '也' : ''}被误报为失效`
    },

    awaited: {
      timestamp: (member, timeout) =>
        withSpaces`各节点在等${peer(member)}的新时间戳。最新的一个距今超过${timeout}，就推定它已失效。`,
      heartbeat: (member, timeout) =>
        withSpaces`各节点在等${peer(member)}的新心跳。超过${timeout}没有等到，就推定它已失效。`,
      phi: (member, threshold) =>
        withSpaces`等${peer(member)}的心跳越久，怀疑度 φ 越高。检查时 φ 超过${threshold}，就推定它已失效。`,
      probe: (member) =>
        withSpaces`节点互相 ping。若间接探测也得不到${peer(member)}的应答，就怀疑它并告知其他节点。`,
    },

    silent: {
      timestamp: (member, agesMs, timeout) =>
        withSpaces`${nodeName(member)}最后的时间戳距今${ages(agesMs)}。超过${timeout}，节点就推定它已失效。`,
      heartbeat: (member, agesMs, timeout) =>
        withSpaces`${nodeName(member)}最后的心跳在${ages(agesMs)}前到达。超过${timeout}，节点就推定它已失效。`,
    },

    bubbles: {
      suspect: (member) => [`怀疑 ${nodeName(member)}`, `${nodeName(member)}?`],
      failed: (member) => [`“${nodeName(member)} 失效”`, `${nodeName(member)} 失效`],
      removed: (member) => [`已移除 ${nodeName(member)}`, `移除 ${nodeName(member)}`],
      cause: (node, member) => `${nodeName(node)} 没收到 ${nodeName(member)} 的应答`,
      running: (member) => `${nodeName(member)} 正在运行`,
    },

    groups: {
      alive: (who, name) => withSpaces`${crowd(who)}认为${name}存活`,
      stillAlive: (who, name) => withSpaces`${crowd(who)}仍认为${name}存活`,
      suspect: (who, name) => withSpaces`${crowd(who)}怀疑${name}`,
      wronglySuspect: (who, name) => withSpaces`${crowd(who)}错误地怀疑${name}`,
      failed: (who, name) => withSpaces`${crowd(who)}推定${name}已失效`,
      unknown: (who, name) => withSpaces`${crowd(who)}没有${name}的条目`,
      removed: (who, name) => `${crowd(who)}已移除 ${name}`,
      running: (who) => `${crowd(who)}在运行，`,
      onlyAt: (fact, count) => `其中 ${number(count)} 个：${fact}`,
      otherSide: (sides) => (sides > 2 ? '其余各侧' : '另一侧'),
      partOf: (side) => `${side}部分节点`,
      wrongly: (claim) => `${claim}（有误）`,
      split: (sizes) => `但被分成 ${sizes.map(number).join(' + ')}`,
      stillSplit: (sizes) => `但仍分成 ${sizes.map(number).join(' + ')}`,
      cutOffFrom: (count) => `但与 ${nodes(count)}不连通`,
      holds: (kind, low, high) => `记录的${kind}为 ${span(low, high)}`,
      timeLeft: (lowMs, highMs) => `还会等它 ${span(countdown(lowMs), countdown(highMs))}`,
      giveUp: (lowMs, highMs) => `${span(countdown(lowMs), countdown(highMs))}后放弃它`,
      firstTimeout: (leftMs) => `最早 ${countdown(leftMs)}后超时`,
      phi: (low, high) => `怀疑度 φ ${span(low, high)}`,
      due: (count) => `${nodes(count)}即将放弃`,
      unaware: '尚未检测到',
      causes: (probed, told) =>
        [probed > 0 && `${number(probed)} 个探测失败`, told > 0 && `${number(told)} 个被告知`]
          .filter(Boolean)
          .join('，'),
      states: (states) => withSpaces`标记为${states.join('或')}`,
      keys: { timer: '节点外的圆弧表示剩余时间', shade: '紫色越浓越新', filled: '实心的是判定者，并未宕机' },
    },
  }
}
