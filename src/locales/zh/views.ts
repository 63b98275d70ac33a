/** View names and table cells, in Chinese. Loaded with the opening page. */

import type { Believes, enViews } from '../en/views.ts'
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

export const zhViews: typeof enViews = {
  label: '视图',
  more: '更多',
  moreLabel: '更多视图',
  besideLabel: '第二个视图',
  beside: '第二个视图',
  besideTitle: '并排显示第二个视图（B）',
  compareTitle: '与只差一个条件的运行对比',
  backToGraph: '显示拓扑图',
  endPresenting: '退出演示（P）',
  needsMembers: (view) => `“${view}”需要成员列表，而此协议不维护成员列表。`,
  needsTrace: (view) => `“${view}”需要每条消息和全部成员列表，只有不超过 256 个节点的集群才会记录这些内容。`,
  needsTruth: (view) => `“${view}”会显示单个节点无法知道的信息。请先揭晓真相。`,
  needsSimulation: (view) => `“${view}”需要模拟运行，日志记录的内容不足以显示它。`,
  believes: zhBelieves,
  events: {
    heading: '事件记录',
  },
  cell: {
    ended: (node) => `${nodeName(node)} 的进程已结束，没有任何判断`,
    self: (node, stamp) => (stamp === null ? `${nodeName(node)} 自身` : `${nodeName(node)} 自身，${stamp}`),
    by: (stamp, age, counts) => (counts === 'timestamp' ? `${stamp}，${age}前` : `${stamp}，${age}前得知`),
    future: (stamp, lead) => `${stamp}，超前 ${lead}`,
    withClocks: (by, clocks) => [by, ...clocks].join('；'),
    truth: (node, truth) => `${nodeName(node)} 的实际状态：${truth}`,
    sentence: (believes, by, truth) => `${believes}${by === null ? '' : `（${by}）`}；${truth}`,
  },
  filter: {
    title: '选择图例项可隐藏或显示对应内容',
    show: '显示：',
  },
  nobody: '没有运行中的节点。',
}
