/** The lesson's text in Chinese. */
import type { LessonWords } from '../lesson-text.ts'

export const zh: LessonWords = {
  questions: [
    {
      scene:
        '10 个节点都运行正常。每个节点每秒把成员列表发给另一个节点，列表中记录着各成员的最新时间戳。时间戳落后 5 秒即超时，该成员被标记为过期。',
      question: '平均而言，一个节点会把百分之几的其他成员标记为过期？',
      happened: '平均有 {share} 的表项被误标为过期。',
      why: '新的时间戳要经过若干轮才能传到所有节点。Gossip 是随机的，节点有时连续 5 轮都收不到某个成员的新时间戳。于是正常的成员被标记为过期，这称为误报。误报越少，故障检测器的准确性越高。',
      source: 'van Renesse 等，1998',
    },
    {
      scene: '现在有 40 个节点。其余条件不变：每秒发送一次列表，超时时间为 5 秒。',
      question: '现在被误标为过期的比例是多少？',
      happened: '集群有 {nodes}时，{share} 的表项被误标为过期。',
      why: '集群越大，时间戳传遍所有节点所需的轮数越多，到达时往往已落后 5 秒以上。可见，合适的超时时间不只取决于网络。要保持准确性，超时时间必须随集群规模增长。',
      source: 'van Renesse 等，1998',
    },
  ],
  turn: '这个集群有 20 个节点。请打开左上角的设置，逐步调大超时时间（T_fail），直到不再出现误报。',
}
