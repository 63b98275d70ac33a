/** View names, table cells and the cluster status panel, in Chinese. Loaded with the opening page. */

import type { Believes, enViews } from '../en/views.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'
import type { ByName } from '../types.ts'

export const zhViewNames: ByName<string> = {
  graph: '拓扑图',
  matrix: '矩阵',
  'space-time': '时空图',
  spread: '传播',
  compare: '对比',
  events: '事件',
  code: '代码',
  table: '表格',
}

export const zhBelieves: Believes = {
  live: (observer, member) => `${nodeName(observer)} 认为 ${nodeName(member)} 存活`,
  stale: (observer, member) => `${nodeName(observer)} 将 ${nodeName(member)} 标记为过期`,
  removed: (observer, member) => `${nodeName(observer)} 已移除 ${nodeName(member)}`,
  suspect: (observer, member) => `${nodeName(observer)} 怀疑 ${nodeName(member)}`,
  dead: (observer, member) => `${nodeName(observer)} 判定 ${nodeName(member)} 失效`,
  unknown: (observer, member) => `${nodeName(observer)} 不知道 ${nodeName(member)}`,
}

export const zhViews = ({ number, percent }: Format): ReturnType<typeof enViews> => ({
  label: '视图',
  more: '更多',
  moreLabel: '更多视图',
  besideLabel: '第二个视图',
  beside: '第二个视图',
  besideTitle: '并排显示第二个视图（B）',
  compareTitle: '与只差一个条件的运行对比',
  endPresenting: '退出演示（P）',
  needsMembers: (view) => `“${view}”需要成员列表，而此协议不维护成员列表。`,
  needsTrace: (view) => `“${view}”需要每条消息和全部成员列表，只有不超过 256 个节点的集群才会记录这些内容。`,
  needsSimulation: (view) => `“${view}”需要模拟运行，日志记录的内容不足以显示它。`,
  believes: zhBelieves,
  events: {
    heading: '事件记录',
  },
  cell: {
    ended: (node) => `${nodeName(node)} 已结束，没有任何判断`,
    self: (node, stamp) => (stamp === null ? `${nodeName(node)} 自身` : `${nodeName(node)} 自身，${stamp}`),
    by: (stamp, age, counts) => (counts === 'timestamp' ? `${stamp}，${age}前` : `${stamp}，${age}前得知`),
    truth: (node, truth) => `${nodeName(node)} 的实际状态：${truth}`,
    sentence: (believes, by, truth) => `${believes}${by === null ? '' : `（${by}）`}；${truth}`,
  },
  filter: {
    title: '选择图例项可隐藏或显示对应内容',
    show: '显示：',
  },
  observer: {
    body: (node) => `圆心和圆环：${nodeName(node)} 的判断`,
  },
  truth: {
    heading: '集群状态',
    conditions: {
      converged: '已收敛',
      waiting: '等待中',
      split: '网络分区',
      healing: '有误报',
      overlooked: '有故障未被发现',
      outOfDate: '判断已过时',
      suspecting: '有怀疑',
      leaving: '离开中',
      meeting: '加入中',
    },
    converged: '所有判断均正确。',
    recovered: '误报均已结束，所有判断恢复正确。',
    waiting: '暂停的节点并未失效，判定其失效属于误报。',
    cut: (sizes) => `${sizes.map(number).join(' + ')} 个节点之间无法通信。`,
    outOfDate: (nodes) =>
      `${nodes.length === 1 ? `${nodes.map(nodeName)} ` : `${number(nodes.length)} 个节点`}已恢复，部分节点尚未得知。`,
    suspecting: '有运行中的节点被怀疑，它仍可反驳。',
    leaving: '有节点已离开，部分节点尚未得知。',
    healing: '部分并未失效的节点被误报为故障。',
    overlooked: '部分节点尚未检测到已停止的成员。',
    meeting: '部分成员列表还不完整。',
    unmet: (observer, member) => `${nodeName(observer)} 尚未发现 ${nodeName(member)}。`,
    heard: (have, up) => `${number(have)} / ${number(up)} 个节点已收到谣言。该协议不做故障检测。`,
    nobody: '没有运行中的节点。',
    up: (frozen, slow, wrongClocks) =>
      [
        '运行中',
        ...(frozen > 0 ? [`${number(frozen)} 个暂停`] : []),
        ...(slow > 0 ? [`${number(slow)} 个变慢`] : []),
        ...(wrongClocks > 0 ? [`${number(wrongClocks)} 个时钟偏差`] : []),
      ].join(' · '),
    upOf: (up, all) => `${number(up)} / ${number(all)}`,
    right: '正确的判断',
    rightOf: (right, all) => (all === 0 ? '–' : percent(right === all ? 1 : Math.min(0.99, right / all))),
    unnoticed: '未检测到的故障',
    falseAlarms: '当前误报',
    oldest: {
      timestamp: '未过期的最旧时间戳距今',
      heartbeat: '被认为存活的成员的最长静默',
    },
    lastAcked: '距上次 ack 最久',
    oldestOf: (observer, member) => `${nodeName(observer)} 中的 ${nodeName(member)}`,
    noneTrusted: '–',
    noticed: ({ node, truth, observers, detected, suspicious, unaware }) => {
      const states = { up: '在运行', frozen: '已暂停', down: '已停止', left: '已离开' }
      const what = `${nodeName(node)} ${states[truth]}`
      if (unaware === observers) return `${what}：其他节点都不知道它`
      return [
        suspicious > 0 && suspicious === detected
          ? `${what}：${number(suspicious)} / ${number(observers - unaware)} 个节点仅怀疑它`
          : `${what}：${number(detected - suspicious)} / ${number(observers - unaware)} 个节点${truth === 'frozen' ? '误以为它已失效' : '已检测到'}`,
        ...(suspicious > 0 && suspicious < detected ? [`${number(suspicious)} 个仅怀疑`] : []),
        ...(unaware > 0 ? [`另有 ${number(unaware)} 个不知道它`] : []),
      ].join('，')
    },
    alarm: (node, count) => `${nodeName(node)} 仍在运行，但 ${number(count)} 个节点不再认为它存活`,
    more: (count) => `另有 ${number(count)} 个`,
  },
})
