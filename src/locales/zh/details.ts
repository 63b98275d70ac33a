/** Details of a node or a message, in Chinese. */

import type { enNode, enSwim } from '../en/details.ts'
import { type Format, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhNode = ({ number }: Format): ReturnType<typeof enNode> => ({
  node: {
    actions: (node) => `对 ${nodeName(node)} 的操作`,
    more: '更多',
    details: '详细信息',
    seed: '种子节点',
    seeds: (names) => `启动时已知地址的种子节点：${names}。`,
    worker: {
      own: (name) => `运行期间，它独占一个名为“${name}”的 Web Worker。`,
      shared: (name) => `它与其他节点共用名为“${name}”的 Web Worker。`,
      large: '它与许多其他节点共用一个 Web Worker。',
      preview: '为了尽快打开，所有节点起初可能暂时共用一个 Worker。',
    },
    address: '模拟地址',
    close: '关闭成员列表',
    entries: {
      heading: (node) => `其他节点记录的 ${nodeName(node)} 条目`,
      rule: {
        timestamp: (timeout) => `时间戳距今超过 ${timeout}（T_fail），条目即过期。`,
        heartbeat: (timeout) => `心跳计数超过 ${timeout}（T_fail）未增加，条目即过期。`,
      },
      runOn: '运行到下一个事件',
    },
  },
  faultOn: (fault, node) => `${fault}：${nodeName(node)}`,
  message: {
    sent: (kind, ago, bytes) => `${kind}，${ago}前发出，${number(bytes)} 字节`,
    carries: '消息携带',
    held: (receiver) => `${receiver} 现有`,
    isNew: '▲ 新',
    empty: '该消息不含条目。',
    opaque: '该消息由自定义代码发送，内容不是成员列表。',
    actions: '操作',
  },
  members: {
    held: (node) => `${nodeName(node)} 持有的 n0 谣言`,
    caption: (observer, time) => `${nodeName(observer)} 在 ${time}时的判断`,
    captionByClock: (observer, time) => `${nodeName(observer)} 的判断；其时钟显示 ${time}`,
    member: '成员',
    none: '–',
    follow: (member, stamp) => withSpaces`跟踪 ${nodeName(member)} 的${stamp}`,
    followTitle: '跟踪它在集群中的传播',
  },
  tableView: {
    caption: '全部节点：实际状态与其他节点的判断',
    node: '节点',
    truth: '实际状态',
    ages: '其他节点的记录距今时长',
    actions: '操作',
    range: (least, most) => (least === most ? least : `${least} – ${most}`),
    select: (node) => `显示 ${nodeName(node)} 的成员列表`,
  },
})

export const zhSwim = ({ number }: Format): ReturnType<typeof enSwim> => ({
  healthy: '本地健康度：良好',
  slow: (score) => `本地健康度：下降，超时 ×${number(score + 1)}`,
  confirmed: (count) => `另有 ${number(count)} 个成员确认`,
  conflict: '名称冲突',
})
