/** The lesson's text in English. */
import type { LessonText } from '../lesson-text.ts'

export const en: LessonText = {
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
          reply: 'In the table of n3, the other timestamps lie in the future. They have plenty of time left.',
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
  turn: 'These tables hold heartbeat counters instead of timestamps. In round 20 (5 s), the clock of n3 is set back. Does its time left still run out? Press Play.',
}
