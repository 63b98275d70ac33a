/** The lesson's text in English. */
import type { LessonText } from '../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Each node reads its own clock and writes the time into its own row as a timestamp. A member whose timestamp is 5 seconds old times out and is marked stale. Now n3’s clock is set back by 6 seconds. Watch the timestamp that the others hold for n3.',
      question: 'Who will be marked stale?',
      choices: [
        {
          answer: 'Nobody: all nodes keep sending',
          reply: 'n3 does keep sending. But its timestamp stands still until its clock has caught up.',
        },
        {
          answer: 'n3 marks all the others stale',
          reply: 'By n3’s clock, the other timestamps are in the future. They have plenty of time left.',
        },
        {
          answer: 'All the others mark n3 stale',
          reply: 'Correct.',
        },
      ],
      happened: '{doubters} marked n3 stale. n3 itself marked {doubted} stale.',
      why: 'A timestamp is taken from one clock and checked against another. Here a timestamp never goes back, so n3’s stands still for 6 seconds, which is more than the timeout. So n3 times out in the other tables even though it is running: a false positive. Times from two clocks cannot be compared safely.',
      source: 'Lamport 1978',
    },
    {
      scene:
        'This time n3’s clock was set 60 seconds ahead. Then n3 was killed. Look at its timestamp in the other tables.',
      question: 'How long until all nodes have detected the failure?',
      hint: 'Add two waits. The other clocks must first reach n3’s last timestamp, and then the timeout must pass.',
      mistakes: [
        'That is the timeout alone. A timestamp from the future does not begin to age until the clocks reach it.',
      ],
      happened: 'All the others had marked n3 stale after {after}.',
      why: 'n3’s last timestamp was 60 seconds in the future. The other clocks first had to reach that time, and the timeout added 5 more seconds. So a dead node looked alive for over a minute. Heartbeat counters avoid this: each node uses its own clock to record when a counter last increased.',
      source: 'van Renesse et al. 1998',
    },
  ],
  practice:
    'These tables hold heartbeat counters instead of timestamps. In round 20 (5 s), n3’s clock is set back. Does n3 still time out? Press Play.',
  practiceHint:
    'That would happen with timestamps. Watch n3’s counter after round 20: does it go back with the clock?',
  modelAnswer:
    'No. n3’s counter keeps rising, whatever its clock says. Each node times the silence with its own clock, so no two clocks are compared.',
  notes: {
    aim: 'Never compare one node’s clock with another’s. A heartbeat counter, timed by the receiver’s own clock, needs no synchronisation.',
    mistakes: [
      {
        answer: 'n3 marks all the others stale',
        reply: 'This gets the sign wrong. Compute own clock − timestamp at n3: it is negative.',
      },
      {
        answer: '5 seconds, the timeout',
        reply: 'Ask when a timestamp from 60 seconds in the future is 5 seconds old.',
      },
    ],
    pointAt: [
      'n3’s row in the other tables: its time left runs out although n3 keeps sending.',
      'The age of n3’s timestamp drops to −60 seconds, and has to climb to the timeout. In “Your turn”, counters pass the first test.',
    ],
  },
}
