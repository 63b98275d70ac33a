/** What the graph's cards and bubbles say, in Chinese. */
import type { enSentences } from '../en/sentences.ts'
import { type Format, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhSentences = ({ number, countdown }: Format): ReturnType<typeof enSentences> => {
  const nodes = (count: number): string => `${number(count)} 个节点`
  return {
    claims: {
      unknown: (name) => [withSpaces`没有${name}的条目`, `${name} 未知`],
      alive: (name) => [withSpaces`认为${name}存活`, withSpaces`“${name}存活”`],
      stillAlive: (name) => [withSpaces`仍认为${name}存活`, withSpaces`“${name}存活”`],
      suspect: (name) => [withSpaces`怀疑${name}`],
      failed: (name) => [withSpaces`判定${name}失效`, withSpaces`“${name}失效”`],
      removed: (name) => [withSpaces`已移除${name}`],
    },
    one: (node, claim) => `${nodeName(node)} ${claim}`,
    // 都仍 is not idiomatic.
    each: (claim) => `这些节点都${claim.replace(/^仍/, '还')}`,
    otherSide: (sides) => (sides > 2 ? '其他分区' : '另一侧'),
    partOf: (side) => `${side}部分节点`,

    running: (name) => [`${name} 正在运行`, `${name} 在运行`],
    allRunning: '所有节点都在运行',

    holds: (kind, value) => [withSpaces`记录的${kind}为 ${value}`, `${kind} ${value}`],
    timeLeft: (leftMs) => [`${countdown(leftMs)}后超时`, `剩 ${countdown(leftMs)}`],
    suspectsIn: (leftMs) => [`${countdown(leftMs)}后怀疑它`, `剩 ${countdown(leftMs)}`],
    phi: (value, threshold) => [
      `怀疑度 φ ${value}，阈值 ${threshold}`,
      `怀疑度 φ ${value}/${threshold}`,
      `φ ${value}/${threshold}`,
    ],
    phiRises: (value, leftMs) => [`φ ${value}，${countdown(leftMs)}后达阈值`, `剩 ${countdown(leftMs)}`],
    phiDue: (threshold) => [`φ ≥ ${threshold}，待下次检查`, `φ ≥ ${threshold}`],
    suspicion(informant, leftMs) {
      if (informant === null) return ['发出的 ping 无应答', 'ping 失败']
      const cause = `${nodeName(informant)} 告知`
      if (leftMs === null) return [cause, '被告知']
      const left = `剩 ${countdown(leftMs)}`
      return [`${cause}，${left}`, left, left]
    },
    ownPing: (node) => `${nodeName(node)} 的 ping 失败`,
    untilTold: ['除非收到故障通知', '暂无通知'],
    trustsMonitor: ['以监控节点为准', '暂无通知'],
    reports(reports, majority) {
      const count = `${number(reports)}/${number(majority)}`
      return [`主观下线：${count} 份报告`, `报告 ${count}`]
    },
    listedAs: (state) => [withSpaces`把它标记为${state}`, state],
    hasLeft: (member) => [`${nodeName(member)} 已离开集群`, '已离开'],
    majority: ['客观下线：多数确认', '客观下线'],

    reasons: {
      waits: '直到本地计时器（横条）到期',
      timedOut: { timestamp: '本地超时：时间戳过旧', heartbeat: '本地超时：没有新心跳' },
      phi: '本地 φ 值超过阈值',
      ownProbe: (hasHelpers) => (hasHelpers ? '直接和间接探测均无应答' : '发出的 ping 无应答'),
      toldBy: (informant) => `由 ${nodeName(informant)} 告知`,
      told(probers) {
        if (probers.length === 0) return '由其他节点告知'
        const who = probers.length > 2 ? nodes(probers.length) : probers.map(nodeName).join('、')
        return withSpaces`${who}没有收到应答，消息随后传开`
      },
      unrefuted: '怀疑未被及时反驳',
      failedProbe: '探测未及时得到应答',
      pfail: '主观下线：发出的 ping 无应答',
      monitor: '监控节点未及时收到心跳',
      watcher: '相邻节点未及时收到心跳',
    },

    rules: {
      original: (timeout) => `时间戳距今超过 ${timeout}，条目即被移除（原文的 selectRandomNode）。`,
      timestamp: (timeout) => withSpaces`成员最新的时间戳距今超过${timeout}，即判定它失效。`,
      heartbeat: (timeout) => withSpaces`超过${timeout}没有收到新的心跳，即判定该成员失效。`,
      phi: (threshold) => withSpaces`收不到心跳，φ 就升高。超过${threshold}，即判定该成员失效。`,
      suspicion: '被怀疑的成员没有及时反驳，才会被判定失效。',
      probe: '探测得不到应答时，即判定该成员失效。',
      redis: (timeout) => withSpaces`${timeout}无应答只是怀疑，多数节点同意才判定失效。`,
      monitor: '只有监控节点等待心跳，其他节点沿用它的结论。',
      monitorDown: '只有监控节点等待心跳。它宕机期间，任何故障都检测不到。',
      ring: '节点等待前面节点的心跳。心跳停止，就告知所有节点。',
      partition: '节点无法区分网络中断与宕机：两种情况下都收不到消息。',
    },
  }
}
