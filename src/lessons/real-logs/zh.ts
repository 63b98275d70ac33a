/** The lesson's text in Chinese. */
import type { LessonText } from '../lesson-text.ts'

export const zh: LessonText = {
  questions: [
    {
      scene:
        '这是五个真实 Serf 节点的日志，它们运行 SWIM 协议。其中四个每隔一秒先后记录了“Suspect web-2”。怀疑超时至少为 4 秒。Serf 把被判定失效的成员记为“failed”。',
      question: '这四个节点何时会判定 web-2 失效？',
      choices: [
        {
          answer: '与怀疑时一样，每隔一秒先后记录',
          reply: '它们不必等待自己的探测失败。怀疑和失效都通过 Gossip 传播。',
        },
        { answer: '几乎同时记录', reply: '正确。' },
        {
          answer: '只有第一个节点会记录',
          reply: '第一个节点会传播失效消息。每个收到消息的 Serf 节点都会记录。',
        },
      ],
      happened: '首次怀疑 {after}后，{observers}在同一秒内判定它失效。',
      picture: '每条横线是一个节点关于 web-2 的日志。',
      why: '节点只在自己的探测失败时才记录“Suspect”。其他节点早已通过 Gossip 得知这一怀疑，但 Serf 不记录这一步。第一个超时到期后，失效消息同样通过 Gossip 传播。日志只反映集群行为的一部分。',
      source: 'Das 等，2002',
    },
    {
      scene: '四个节点都已判定 web-2 失效。我们也有 web-2 自己的日志。集群启动之后，它再没有写过任何内容。',
      question: '仅凭它的日志一片空白，可以排除哪一种原因？',
      choices: [
        { answer: '不可能是 web-2 宕机', reply: '宕机的进程不会写日志，所以仅凭这一点无法排除。' },
        { answer: '不可能是 web-2 暂停', reply: '暂停的进程不会写日志，所以仅凭这一点无法排除。' },
        { answer: '不可能是 web-2 仍在运行但网络中断', reply: '正确。' },
      ],
      happened: 'web-2 没有怀疑任何节点。后来，{observers}重新认为它存活。',
      picture: '带底色的横线是 web-2 自己的日志。',
      why: '网络中断的节点会继续探测，并记录它对其他节点的怀疑。web-2 的日志是空白的，说明它没有运行。事实上，我们暂停了它。恢复后，它增大 incarnation 编号以反驳怀疑。排查时务必查看被怀疑节点的日志。',
      source: 'Dadgar 等，2018',
    },
    {
      scene: '现在 web-4 受到怀疑。这一次我们终止了进程，它不会再恢复。',
      question: '与被暂停的 web-2 相比，对它的怀疑会持续多久？',
      choices: [
        { answer: '短得多：它确实已经宕机', reply: '其他节点并不知道这一点。它们只看到没有 ack 返回。' },
        { answer: '大致相同', reply: '正确。' },
        { answer: '长得多：它们要等待反驳', reply: '它们同样等待过 web-2 的反驳。两者的超时相同。' },
      ],
      happened: 'web-4 在 {killed}后被判定失效，web-2 是 {paused}。',
      picture: '每条横线是各日志对一个节点的记录，只精确到秒。',
      why: '故障检测器只能看到应答缺失，因此对暂停和宕机的处理相同。日志中的“失效”是一种判断，而不是事实。之后的日志给出了答案：web-2 未经重启就恢复了，而 web-4 始终没有动静。',
      source: 'Chandra 与 Toueg，1996',
    },
  ],
  practice: '这是模拟器中的相同故障：先暂停 n1，再终止 n3。请按播放。这里能看到哪些日志中没有的信息？',
  modelAnswer:
    '这里能看到实际发生了什么、发生在何时：n1 被暂停，n3 被终止。还能看到每个 ping 和 ack。日志主要记录节点的判断，而两次故障得到的判断相同。',
  notes: {
    aim: '让学生把日志理解为记录者的判断。缺少的日志同样是证据，而故障检测器对暂停和宕机的处理相同。',
    mistakes: [
      {
        answer: '每个节点按各自的时间判定失效。',
        reply: 'Serf 记录节点自己失败的探测，却不记录它听到的怀疑。日志中看不到其间的 Gossip。',
      },
      {
        answer: '“失效”就是进程宕机了。',
        reply: '它只表示 ack 没有按时到达。web-2 被判定失效后，未经重启就恢复了。',
      },
    ],
    pointAt: [
      '相隔一秒的四次怀疑，以及随后排成一列的四次失效判定。',
      'web-2 日志中的空白，以及结束这段空白的“Refuting a suspect message”。',
      '两次怀疑分别持续 4 秒和 5 秒。只有被暂停的节点引起了 TCP 超时：它的内核仍在接受连接。',
    ],
  },
}
