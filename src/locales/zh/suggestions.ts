/** What the side panel suggests trying with each protocol and in a large cluster, in Chinese. */
import type { enSuggestions } from '../en/suggestions.ts'
import { type Format, withSpaces } from '../format.ts'

export const zhSuggestions = ({ number }: Format): ReturnType<typeof enSuggestions> => ({
  protocols: {
    timestamps: {
      holds: '每个节点记录各成员最后一次确知存活的时间。',
      question: '节点宕机后，它的时间戳会怎样？',
    },
    rumour: {
      holds: '节点要么已收到谣言，要么尚未收到。收到的会继续传播，直到失去兴趣。',
      question: '所有节点都能收到吗？',
    },
    heartbeats: {
      holds: '每个节点记录各成员的心跳计数，以及它上次增长时的本地时间。',
      question: '计数不再增长会怎样？',
    },
    phi: {
      holds: '每个节点记录各成员的心跳计数。φ 表示下一次心跳迟到的程度；φ 越接近阈值，横条越短。',
      question: 'φ 上升得有多快？',
    },
    redis: {
      holds: '每个节点记录谁还存活，以及有多少节点报告某个成员下线。ping 询问“你还在吗？”，并捎带部分列表。',
      question: '需要多少份下线报告？',
    },
    'all-to-all': {
      holds: '每个节点记录各成员最新的心跳（带编号的“我还活着”）及其到达时间。',
      question: '谁最先检测到故障？',
    },
    ring: {
      holds: '每个节点都列出全部成员，但心跳（带编号的“我还活着”）只发给环上的后继。',
      question: '其余节点怎样得知故障？',
    },
    central: {
      holds: 'n0 记录所有节点最新的心跳（带编号的“我还活着”），其他节点持有这份列表的副本。',
      question: 'n0 宕机了，谁会发现？',
    },
    swim: {
      holds:
        '每个节点记录谁还存活，并用 ping 询问“你还在吗？”。incarnation 是一个版本号，成员靠增大它来否认自己已失效。',
      question: 'ping 没有应答会怎样？',
    },
    'anti-entropy': {
      holds: '每个节点持有键 a、b、c 的一份副本。值的版本就是它写入的时间。',
      question: '两个不同的值，哪个会胜出？',
    },
    'push-sum': {
      holds: '节点要算出各自初始值的平均值。每个节点持有“和”与“权重”，估计值 = 和 ÷ 权重。',
      question: '它们多快能达成一致？',
    },
    'peer-sampling': {
      holds: '每个节点只认识自己表中的成员，这就是它的视图。条目的年龄是它经历过的交换次数。',
      question: '宕机的节点会被遗忘吗？',
    },
  },
  question: '一个节点宕机后会怎样？',
  buttons: { kill: '终止一个节点', killMonitor: '终止监控节点', write: '写入新值', replay: '从头观看' },
  original:
    '这是原文的规则：节点每收到一份列表，就把自己的列表发给所有成员，而它们也都照做。播放会在计算变慢之前暂停。',
  namedLesson: (title) => `学习课程“${title}”`,
  lesson: '学习相关课程',
  size: {
    timeout: (timeout, stamp) =>
      withSpaces`这个规模下超时为 ${timeout}，因为${stamp}传遍所有节点需要更久。超时太短，运行中的节点会被误报为失效。`,
    question: (nodes, stamp) => withSpaces`一个${stamp}传遍 ${number(nodes)} 个节点需要几轮？`,
    answer: (nodes, rounds) =>
      `${number(nodes)} 个节点用了 ${number(rounds)} 轮。收到的节点都会继续传播，所以节点数加倍只多一轮左右。`,
    follow: '跟踪传播',
  },
})
