/** What the graph's cards say, in Chinese. */
import type { enSentences } from '../en/sentences.ts'
import { type Format, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhSentences = ({ number, countdown }: Format): ReturnType<typeof enSentences> => {
  const nodes = (count: number): string => `${number(count)} 个节点`
  const span = (low: string, high: string): string => (low === high ? low : withSpaces`${low}至${high}`)
  return {
    nodes,
    claims: {
      unknown: ({ name }) => [withSpaces`没有${name}的条目`, `${name} 未知`],
      live: ({ name }) => [withSpaces`认为${name}存活`, `“${name} 存活”`],
      suspect: ({ name }) => [`正在怀疑 ${name}`, `怀疑 ${name}`],
      stale: ({ name }) => [`认为 ${name} 已过期`, `“${name} 过期”`],
      dead: ({ name }) => [`认为 ${name} 已失效`, `“${name} 失效”`],
      removed: ({ name }) => [`已移除 ${name}`],
    },
    undetected: ({ name }) => [`仍认为 ${name} 存活`, `“${name} 存活”`],
    aboutToGiveUp: ({ name }) => [`即将放弃 ${name}`, `将放弃 ${name}`],
    wronglySuspects: ({ name }) => [`错误地怀疑 ${name}`, `怀疑 ${name}`],
    presumesDead: ({ name }) => [withSpaces`推定${name}已失效`, `“${name} 失效”`],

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
      const cause = informant === null ? '探测失败' : `${nodeName(informant)} 告知`
      const brief = informant === null ? '探测失败' : '被告知'
      if (leftMs === null) return [cause, brief]
      const left = `剩 ${countdown(leftMs)}`
      return [`${cause}，${left}`, `${brief}，${left}`, left]
    },
    untilTold: ['除非收到故障通知', '暂无通知'],
    trustsMonitor: ['以监控节点为准', '暂无通知'],
    reports(reports, majority) {
      const count = `${number(reports)}/${number(majority)}`
      return [`主观下线：${count} 份报告`, `报告 ${count}`]
    },

    presumedDead: ['推定已失效', '推定失效'],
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

    otherMistakes(members, isFocusAccused) {
      const who = members.length > 2 ? nodes(members.length) : members.map(nodeName).join('、')
      return withSpaces`${who}${isFocusAccused ? '也' : ''}被误报为失效`
    },

    awaited: {
      timestamp: (name, timeout) =>
        withSpaces`各节点在等${name ?? '对方'}的新时间戳。最新的一个距今超过${timeout}，就推定它已失效。`,
      heartbeat: (name, timeout) =>
        withSpaces`各节点在等${name ?? '对方'}的新心跳。超过${timeout}没有等到，就推定它已失效。`,
      phi: (name, threshold) =>
        withSpaces`等${name ?? '对方'}的心跳越久，怀疑度 φ 越高。检查时 φ 超过${threshold}，就推定它已失效。`,
      probe: (name) =>
        withSpaces`节点互相 ping。若间接探测也得不到${name ?? '对方'}的应答，就怀疑它并告知其他节点。`,
    },

    groups: {
      alive: (count, name) => withSpaces`${nodes(count)}认为${name}存活`,
      stillAlive: (count, name) => withSpaces`${nodes(count)}仍认为${name}存活`,
      suspect: (count, name) => withSpaces`${nodes(count)}怀疑${name}`,
      failed: (count, name) => withSpaces`${nodes(count)}推定${name}已失效`,
      unknown: (count, name) => withSpaces`${nodes(count)}没有${name}的条目`,
      removed: (count, name) => `${nodes(count)}已移除 ${name}`,
      onlyAt: (fact, count) => `其中 ${number(count)} 个：${fact}`,
      otherSide: '另一侧',
      partOfOtherSide: '另一侧部分节点',
      split: '网络被分成',
      stillSplit: '集群仍分成',
      cutOffFrom: (count) => `但与 ${nodes(count)}不连通`,
      sides: (sizes) => `${sizes.map(number).join(' + ')} 个运行中的节点`,
      holds: (kind, low, high) => `记录的${kind}为 ${span(low, high)}`,
      timeLeft: (lowMs, highMs) => `还会等它 ${span(countdown(lowMs), countdown(highMs))}`,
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
