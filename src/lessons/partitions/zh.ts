/** The lesson's text in Chinese. */
import type { LessonText } from '../lesson-text.ts'

export const zh: LessonText = {
  questions: [
    {
      scene:
        'n0 至 n5 与其余节点之间的通信中断了一分钟，这称为网络分区。两侧早已判定对方超时。不过，每个节点仍会不断联系几个固定地址，即种子节点。现在网络恢复了。',
      question: '两侧会重新合并为一个集群吗？',
      choices: [
        {
          answer: '会，自动合并',
          reply: '正确。',
        },
        {
          answer: '不会，仍是两个集群',
          reply: '这些节点始终在联系种子节点，消息很快就能到达另一侧。',
        },
      ],
      happened: '{after}后，所有节点重新将彼此列为存活。',
      why: '即使种子节点已被判定超时，各节点也会继续联系它们。因此网络一恢复，两侧之间就有消息往来。随后，节点通过 Gossip 比较完整的成员列表，保留较新的条目。这种消除差异的机制称为反熵。',
      source: 'Demers 等，1987',
    },
    {
      scene:
        '这些节点运行 SWIM，同样经历了一分钟的网络分区。但它们不再联系已被判定失效的成员。现在网络恢复了。',
      question: '两侧会重新合并为一个集群吗？',
      choices: [
        {
          answer: '会，自动合并',
          reply: '网络虽已恢复，但节点不会联系已被判定失效的成员。',
        },
        {
          answer: '不会，仍是两个集群',
          reply: '正确。',
        },
      ],
      happened: '{after}后，仍然是两个集群。',
      why: '两侧都已判定对方失效，不再互相联系，也就无从得知分区已经结束。可见，网络恢复并不等于集群恢复。此时必须由运维人员或其他程序将两侧重新合并。',
      source: 'HashiCorp memberlist',
    },
  ],
  turn: '仍是这些 SWIM 节点，但网络分区只持续 8 秒。两侧还能重新合并吗？请点击“播放”。',
}
