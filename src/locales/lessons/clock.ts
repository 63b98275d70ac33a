import type { LessonWords } from '../lesson-words.ts'
import type { InAll } from '../table.ts'

export const clockWords: InAll<LessonWords> = {
  en: {
    questions: [
      {
        scene:
          'Each node writes the time on its own clock into its own row, as a timestamp. A member whose timestamp is 5 seconds old times out and is marked stale. Now the clock of n3 is set back by 6 seconds. Watch the row of n3 in every table.',
        question: 'Who will be marked stale?',
        choices: [
          {
            answer: 'Nobody: all nodes keep sending',
            reply: 'n3 does keep sending. But each of its new timestamps is already older than the timeout.',
          },
          {
            answer: 'n3 marks all the others stale',
            reply:
              'In the table of n3, the other timestamps lie in the future. They have plenty of time left.',
          },
          {
            answer: 'All the others mark n3 stale',
            reply: 'Correct.',
          },
        ],
        happened: '{doubters} marked n3 stale. n3 itself marked {doubted} stale.',
        why: 'A timestamp is written by one clock and checked against another. The new timestamps of n3 are 6 seconds behind, which is more than the timeout. So in the other tables its time left runs out, although it is up: a false positive. Times from two clocks cannot be compared safely.',
        source: 'Lamport 1978',
      },
      {
        scene:
          'This time the clock of n3 was set 60 seconds ahead. Then n3 was killed. Look at its timestamp and its time left in the other tables.',
        question: 'How long until all nodes have detected the failure?',
        happened: 'All had marked n3 stale after {after}.',
        why: 'The last timestamp of n3 lay 60 seconds in the future. The other clocks had to reach it first, and the timeout took 5 more. So a dead node looked alive for over a minute. Heartbeat counters avoid this: each node records by its own clock when a counter last grew.',
        source: 'van Renesse et al. 1998',
      },
    ],
    turn: 'These tables hold heartbeat counters instead of timestamps. In round 20 (5 s), the clock of n3 is set back. Does its time left still run out? Press play.',
  },
  zh: {
    questions: [
      {
        scene:
          '每个节点按自己的时钟，在自己那一行写入时间戳。某成员的时间戳落后 5 秒即超时，被标记为过期。现在 n3 的时钟被拨慢 6 秒。请留意各表中 n3 所在的行。',
        question: '谁会被标记为过期？',
        choices: [
          {
            answer: '没有节点：大家都在继续发送',
            reply: 'n3 确实在继续发送，但它的每个新时间戳一写入就已超时。',
          },
          {
            answer: 'n3 将其他节点都标记为过期',
            reply: '在 n3 的表中，其他节点的时间戳都在未来，剩余时间很充足。',
          },
          {
            answer: '其他节点都将 n3 标记为过期',
            reply: '正确。',
          },
        ],
        happened: '{doubters}将 n3 标记为过期。n3 自己将 {doubted}标记为过期。',
        why: '时间戳由一个时钟写入，却用另一个时钟检查。n3 的新时间戳落后 6 秒，超过了超时时间。因此它虽在运行，在其他表中的剩余时间却会耗尽，这就是误报。来自两个时钟的时间不能直接比较。',
        source: 'Lamport，1978',
      },
      {
        scene: '这次 n3 的时钟被拨快 60 秒，随后 n3 被终止。请看其他表中它的时间戳和剩余时间。',
        question: '所有节点要多久才能检测到这一故障？',
        happened: '{after}后，所有节点才将 n3 标记为过期。',
        why: 'n3 的最后一个时间戳超前 60 秒。其他时钟要先走到这一时刻，再过 5 秒才超时。于是失效的节点被当作存活达一分多钟。心跳计数器没有这个问题：每个节点按本地时钟记录计数器上次增长的时间。',
        source: 'van Renesse 等，1998',
      },
    ],
    turn: '这些表记录的是心跳计数器，而不是时间戳。第 20 轮（5 秒），n3 的时钟被拨慢。它的剩余时间还会耗尽吗？请按播放。',
  },
}
