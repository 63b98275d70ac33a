/** The side panel's cluster status and the detector's properties, in Chinese. */

import type { enClusterStatus } from '../en/cluster-status.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhClusterStatus = ({ number, percent }: Format): ReturnType<typeof enClusterStatus> => ({
  clusterStatus: {
    heading: '集群状态',
    conditions: {
      converged: '已收敛',
      waiting: '等待中',
      split: '网络分区',
      healing: '存在误报',
      overlooked: '故障未检测到',
      outOfDate: '判断已过时',
      suspecting: '存在怀疑',
      leaving: '离开中',
      meeting: '加入中',
    },
    converged: '所有判断均正确。',
    recovered: '误报均已结束，所有判断恢复正确。',
    waiting: '暂停的节点并未宕机，判定其失效属于误报。',
    cut: (sizes) => `${sizes.map(number).join(' + ')} 个节点之间无法通信。`,
    outOfDate: (nodes) =>
      `${nodes.length === 1 ? `${nodes.map(nodeName)} ` : `${number(nodes.length)} 个节点`}已恢复，但仍被部分节点视为失效。`,
    suspecting: '有运行中的节点被怀疑，它仍可反驳。',
    leaving: '有节点已离开，但仍在部分节点的列表中。',
    healing: '部分并未宕机的节点被误报为失效。',
    overlooked: '部分节点未检测到已宕机的成员。',
    meeting: '部分成员列表不完整。',
    unmet: (observer, member) => `${nodeName(observer)} 不知道 ${nodeName(member)}。`,
    heard: (have, up) => `${number(have)} / ${number(up)} 个节点已收到谣言。该协议不做故障检测。`,
    diedOut: '已停止传播',
    up: (frozen, slow, wrongClocks) =>
      [
        '运行中',
        ...(frozen > 0 ? [`${number(frozen)} 个暂停`] : []),
        ...(slow > 0 ? [`${number(slow)} 个变慢`] : []),
        ...(wrongClocks > 0 ? [`${number(wrongClocks)} 个有时钟偏差`] : []),
      ].join(' · '),
    upOf: (up, all) => `${number(up)} / ${number(all)}`,
    right: '判断正确率',
    rightOf: (right, all) => (all === 0 ? '–' : percent(right === all ? 1 : Math.min(0.99, right / all))),
    unnoticed: '未检测到的故障',
    falseAlarms: '当前误报',
    oldest: {
      timestamp: '未过期时间戳的最大距今时长',
      heartbeat: '存活条目的最长沉默时长',
    },
    lastAcked: '距上次 ack 的最长时间',
    oldestOf: (observer, member) => `${nodeName(observer)} 记录的 ${nodeName(member)}`,
    noticed: ({ node, truth, observers, detected, suspicious, unaware }) => {
      const states = { up: '在运行', frozen: '已暂停', down: '已宕机', left: '已离开' }
      const what = `${nodeName(node)} ${states[truth]}`
      if (unaware === observers) return `${what}：其他节点都不知道它`
      return [
        suspicious > 0 && suspicious === detected
          ? `${what}：${number(suspicious)} / ${number(observers - unaware)} 个节点仅怀疑它`
          : `${what}：${number(detected - suspicious)} / ${number(observers - unaware)} 个节点${truth === 'frozen' ? '误以为它已失效' : '判定它失效'}`,
        ...(suspicious > 0 && suspicious < detected ? [`${number(suspicious)} 个仅怀疑`] : []),
        ...(unaware > 0 ? [`另有 ${number(unaware)} 个不知道它`] : []),
      ].join('，')
    },
    alarm: (node, count) => `${nodeName(node)} 仍在运行，但 ${number(count)} 个节点不再认为它存活`,
    more: (count) => `另有 ${number(count)} 个`,
  },
  properties: {
    complete: '完备性目前成立',
    pending: '完备性目前未满足',
    undetected: (node, believers, suspicious, time) =>
      believers > 0
        ? `${nodeName(node)} 已宕机 ${time}，仍有 ${number(believers)} 个节点认为它存活。`
        : `${nodeName(node)} 已宕机 ${time}，仍有 ${number(suspicious)} 个节点只是怀疑它。`,
    moreUndetected: (count) => `另有 ${number(count)} 个宕机节点未被全体检测到。`,
    accurate: '准确性目前成立',
    inaccurate: '准确性已不成立',
    mistake: ({ observer, node, wasPaused }, round) =>
      `首次在第 ${number(round)} 轮：${nodeName(observer)} 误报了${wasPaused ? '只是暂停' : '正在运行'}的 ${nodeName(node)}。`,
    jump: '跳到该时刻',
  },
})
