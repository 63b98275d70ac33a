/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Each node writes its own clock’s time into its own row as a timestamp. A timestamp never goes back: only a newer one replaces it. When it is 5 seconds old, the member is marked stale. Now n3’s clock is set back by 6 seconds. Watch the timestamp that the others hold for n3.',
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
      happened: '{doubters} marked n3 stale. n3 itself marked none.',
      picture: 'A link snaps when its node presumes n3 dead. No message was lost.',
      why: 'n3’s timestamp stands still until its clock has caught up. That takes 6 seconds, which is more than the timeout. So n3 times out in the other tables even though it is running: a false positive. One clock wrote the timestamp and another checked it, which is never safe.',
      source: 'Lamport 1978',
    },
    {
      scene:
        'This time n3’s clock was set 60 seconds ahead. Then n3 was killed. Look at its timestamp in the other tables. The timeout is still 5 seconds.',
      question: 'How long until all nodes have detected the failure?',
      hint: 'Add two waits. The other clocks must first reach n3’s last timestamp, and then the timeout must pass.',
      mistakes: [
        'That is the timeout alone. A timestamp from the future does not begin to age until the clocks reach it.',
      ],
      happened: 'All the others had marked n3 stale after {after}.',
      picture: 'The line is the age of n3’s timestamp at one of the others, n0.',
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
