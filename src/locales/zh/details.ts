/** Details of a node, a message or a matrix cell, in Chinese. */

import type { enHeartbeats, enMatrix, enNode, enSwim } from '../en/details.ts'
import { type Format, formatProbability } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhNode = ({ number }: Format): ReturnType<typeof enNode> => ({
  observer: {
    see: (node) => `切换到 ${nodeName(node)} 的视角`,
    seeTitle: '显示该节点看到的集群（E）',
    heading: (node) => `${nodeName(node)} 的视角`,
    text: '圆心和圆环显示它的判断；误判以 ≠ 标出。',
    ended: '该进程已结束，没有任何判断。',
    mistaken: (wrong, undetected) => {
      const sentences = []
      if (wrong > 0) sentences.push(`它误判了 ${number(wrong)} 个成员。`)
      if (undetected > 0) sentences.push(`它尚未检测到 ${number(undetected)} 个没有响应的成员。`)
      return sentences.join('') || '它的判断全部正确。'
    },
    stop: '显示实际状态',
  },
  properties: {
    complete: '完备性目前成立',
    pending: '完备性尚未满足',
    undetected: (node, believers, suspicious, time) =>
      believers > 0
        ? `${nodeName(node)} 已停止 ${time}，仍有 ${number(believers)} 个节点认为它存活。`
        : `${nodeName(node)} 已停止 ${time}，仍有 ${number(suspicious)} 个节点只是怀疑它。`,
    accurate: '准确性目前成立',
    inaccurate: '准确性已被违反',
    mistake: ({ observer, node, wasPaused }, round) =>
      `首次在第 ${number(round)} 轮：${nodeName(observer)} 误报了${wasPaused ? '只是暂停' : '正在运行'}的 ${nodeName(node)}。`,
    jump: '跳到该时刻',
  },
  node: {
    actions: (node) => `对 ${nodeName(node)} 的操作`,
    more: '更多',
    details: '详细信息',
    address: '虚构的地址',
    close: '关闭成员列表',
    entries: {
      heading: (node) => `其他节点中 ${nodeName(node)} 的条目`,
      rule: {
        timestamp: (timeout) => `时间戳超过 ${timeout}（T_fail）未更新，条目即过期。`,
        heartbeat: (timeout) => `心跳计数超过 ${timeout}（T_fail）未增加，条目即过期。`,
      },
      runOn: '运行到下一个事件',
    },
  },
  faultOn: (fault, node) => `${fault} ${nodeName(node)}`,
  message: {
    sent: (kind, ago, bytes) => `${kind}，${ago}前发出，${number(bytes)} 字节`,
    carries: '消息中',
    held: (receiver) => `${receiver} 现有`,
    isNew: '▲ 新',
    empty: '该消息不含条目。',
    opaque: '该消息由脚本发送，内容不是成员列表。',
    actions: '操作',
  },
  members: {
    held: (node) => `${nodeName(node)} 持有的 n0 的谣言`,
    caption: (observer, time) => `${nodeName(observer)} 在 ${time}时的判断`,
    member: '成员',
    none: '–',
    follow: (member, stamp) => `跟踪 ${nodeName(member)} 的${stamp}`,
    followTitle: '跟踪它在集群中的传播',
  },
  tableView: {
    caption: '全部节点：实际状态与其他节点的判断',
    node: '节点',
    truth: '实际状态',
    ages: '其他节点所持信息距今',
    actions: '操作',
    range: (least, most) => (least === most ? least : `${least} – ${most}`),
    select: (node) => `显示 ${nodeName(node)} 的成员列表`,
  },
})

export const zhMatrix = ({ number }: Format): ReturnType<typeof enMatrix> => ({
  matrix: {
    label: '矩阵：每行一个观察者，每列一个成员',
    lead: '每行是一个节点的列表。选择单元格可查看数字。',
    fading: '单元格越接近背景色，条目越旧。',
    stamps: {
      timestamp: '每行是一个节点的列表：它持有的各成员的最新时间戳（秒）。',
      heartbeat: '每行是一个节点的列表：它持有的各成员的最大心跳计数。',
      incarnation: '每行是一个节点的列表。数字是 incarnation 编号，成员通过增大它来反驳怀疑。',
      rumour: '每行是一个节点。',
      age: '每行是一个节点的局部视图：它知道的成员，以及各条目的年龄。',
    },
    value: (name) => `每行是一个节点的列表。数字是关于各成员的${name}。`,
    timeLeft: '横条：距过期的剩余时间。',
    headroom: '横条：φ 距阈值还有多远。',
    followed: '紫色单元格已有所跟踪的更新。',
    rumour: '紫色单元格已听到谣言。',
    listOf: '持有者',
    timeout: '计时器到期',
    lost: (kind) => `${kind}，已丢失`,
    asSent: (kind, sender) => `${kind}（${nodeName(sender)} 行为发送时的内容）`,
    sort: '排序',
    sorts: { id: '编号', age: '距今时间', side: '分区' },
  },
  answer: {
    heading: (observer, member) =>
      `${nodeName(observer)} 对${observer === member ? '自己' : ` ${nodeName(member)} `}的了解`,
    close: '关闭',
    chain: (hops) => (hops === 0 ? '并非由消息带来。' : `由 ${number(hops)} 条消息带到这里：`),
    origin: (node) => `${nodeName(node)} 自己`,
    lost: {
      'let-go': (node) => `${nodeName(node)}；更早的轮次已不在内存中`,
      unexplained: (node) => `${nodeName(node)}，来源未知`,
    },
    hop: (from, to) => `${from} → ${to}`,
    times: (sent, read) => `${sent} → ${read}`,
    seek: '转到处理该消息的时刻',
    follow: (member) => `跟踪 ${nodeName(member)} 的这条信息`,
  },
})

export const zhHeartbeats = (format: Format): ReturnType<typeof enHeartbeats> => ({
  mistake: {
    unbounded: '误报概率：已知的上界在这里没有意义。请运行并查看误报数。',
    atMost: (probability) => `误报概率 ≤ ${formatProbability(format, probability)}`,
    below: (probability) => `误报概率 < ${formatProbability(format, probability)}`,
  },
})

export const zhSwim = ({ number }: Format): ReturnType<typeof enSwim> => ({
  healthy: '本地健康度：良好',
  slow: (score) => `本地健康度：下降，超时 ×${number(score + 1)}`,
  confirmed: (count) => `另有 ${number(count)} 个成员确认`,
  conflict: '名称冲突',
})
