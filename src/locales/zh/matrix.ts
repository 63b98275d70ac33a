/** The matrix, and the account of one node's belief about another, in Chinese. */

import type { enHeartbeats, enMatrix } from '../en/matrix.ts'
import { type Format, formatProbability, withSpaces } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const zhMatrix = ({ number }: Format): ReturnType<typeof enMatrix> => ({
  matrix: {
    label: '矩阵：每行一个观察者，每列一个成员',
    lead: '每行是一个节点的列表。选择单元格可查看数字。',
    fading: '单元格越接近背景色，条目越旧。',
    stamps: {
      timestamp: '每行是一个节点的列表：它持有的各成员的最新时间戳（秒）。',
      heartbeat: '每行是一个节点的列表：它持有的各成员的最大心跳计数。',
      incarnation: '每行是一个节点的列表。数字是 incarnation 编号，成员通过增大它来反驳怀疑。',
      number: '每行是一个节点的列表：代码为各成员保存的数值。',
      rumour: '每行是一个节点。',
      age: '每行是一个节点的局部视图：它知道的成员，以及各条目的年龄。',
    },
    value: (name) => withSpaces`每行是一个节点的列表。数字是关于各成员的${name}。`,
    timeLeft: '横条：距超时的剩余时间。',

    followed: '紫色单元格已有所跟踪的更新。',
    rumour: '紫色单元格已收到谣言。',
    listOf: '持有者',
    timeout: '计时器到期',
    lost: (kind) => `${kind}，已丢失`,
    sort: '排序',
    sorts: { id: '编号', age: '距今时长', side: '分区' },
  },
  answer: {
    heading: (observer, member) =>
      `${nodeName(observer)} 记录的${observer === member ? '自身' : ` ${nodeName(member)} `}信息`,
    close: '关闭',
    chain: (hops) => (hops === 0 ? '并非来自消息。' : `经 ${number(hops)} 条消息传到此处：`),
    origin: (node) => `${nodeName(node)} 自己`,
    lost: {
      'let-go': (node) => `${nodeName(node)}；更早的轮次已不在内存中`,
      unexplained: (node) => `${nodeName(node)}，来源未知`,
    },
    hop: (from, to) => `${from} → ${to}`,
    times: (sent, read) => `${sent} → ${read}`,
    seek: '跳到处理该消息的时刻',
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
