/** The lesson's text in Chinese. */
import type { LessonText } from '../lesson-text.ts'

export const zh: LessonText = {
  questions: [
    {
      scene:
        '这里由监控节点 n0 负责整个集群的故障检测。其他节点每秒向它发送四次心跳。某成员的心跳中断 1 秒即超时，n0 会判定它失效，并通知其他节点。n5 刚刚被终止。',
      question: '所有节点都得知 n5 失效需要多久？',
      happened: '{after}后，所有节点都得知 n5 已失效。',
      why: '监控节点先等待 1 秒，确认超时，然后在应答各节点的下一次心跳时告知结果。集中式监控实现简单，检测迅速，消息开销也小，因此被许多系统采用。',
      source: 'van Renesse 等，1998',
    },
    {
      scene: '这次被终止的是监控节点 n0。不久之后，n5 也被终止。',
      question: '在接下来的 10 秒内，其他节点能检测到哪些故障？',
      choices: [
        {
          answer: '两个都能检测到',
          reply: '其他节点的信息全部来自监控节点，而它已不再应答。',
        },
        {
          answer: '只能检测到一个',
          reply: '没有节点监控 n0，而 n5 只由 n0 监控。',
        },
        {
          answer: '都检测不到',
          reply: '正确。',
        },
      ],
      happened: '{after}后，两个故障都没有被检测到。',
      why: '监控节点本身不受监控，因而构成单点故障。它失效后，其他节点一直沿用它最后发出的成员列表。故障无法被检测到，完备性随之丧失。在 Gossip 中，检测由所有节点分担，不会因单个节点失效而停止。',
      source: 'van Renesse 等，1998',
    },
  ],
  turn: '监控节点将在第 20 轮再次被终止。请点击“播放”，待 n0 终止后将它重启。其他节点检测到这次故障了吗？',
}
