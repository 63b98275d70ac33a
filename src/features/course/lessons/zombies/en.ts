/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Each node increases its own heartbeat counter every round, and the tables hold the highest counter seen. An unknown member in a received list is added. A counter that has not grown for 8 seconds times out, and here its row is removed at once. n5 has just been killed: watch its counter.',
      question: 'A minute later, does any table still show n5 as alive?',
      choices: [
        {
          answer: 'No, it was removed long ago',
          reply: 'It was removed, again and again. But each time, some other table still had the row.',
        },
        {
          answer: 'Yes, some do',
          reply: 'Correct.',
        },
      ],
      happened: 'A minute later, {believers} still list n5 as alive.',
      picture: 'Each line is one node’s row for n5 during that minute.',
      why: 'A node that has removed n5 receives a list from one that has not. It mistakes n5 for a new member, adds the row again and restarts the timeout. Then it passes the row on. The counter never grows, yet n5 keeps returning: a zombie.',
      source: 'van Renesse et al. 1998',
    },
    {
      scene:
        'Two things are different now. After the timeout, the row stays in the table for another 8 seconds, marked stale. And stale rows are no longer sent to others.',
      question: 'A minute later, does any table still show n5 as alive?',
      choices: [
        {
          answer: 'No, it is gone for good',
          reply: 'Correct.',
        },
        {
          answer: 'Yes, some still do',
          reply:
            'Stale rows are not sent. So by the time a node removes n5, no other node is still sending n5’s old counter.',
        },
      ],
      happened: 'Every node has removed n5, and it stays removed.',
      picture: 'Each line turns stale, and is removed 8 seconds later. No arrow brings n5 back.',
      why: 'The stale row acts as a tombstone: a record that the member is gone. A node that still has it knows that the old heartbeat counter is nothing new. By the time a tombstone is removed, every node has stopped sending the row. So no new list can bring n5 back.',
      source: 'van Renesse et al. 1998',
    },
  ],
  practice:
    'Here stale rows stay in the tables, but they are still sent to others. Is that enough to prevent zombies? Press Play and watch what the others hold for n5.',
  practiceHint:
    'The nodes do not all remove n5 at once. Watch the first one that does: what do the others still send it?',
  modelAnswer:
    'No. The nodes remove n5 at different times. One that has removed it gets the stale row from another, and lists n5 as alive again.',
  notes: {
    aim: 'A node that has forgotten a member cannot tell old gossip from a new member. That is why a stale row is kept for a while before it is removed.',
    mistakes: [
      {
        answer: 'n5 is gone: every node times it out',
        reply:
          'Each does, but not at the same moment. With counters, the timeout starts when the counter arrives.',
      },
      {
        answer: 'An old counter cannot bring n5 back',
        reply: 'A counter is old only compared with a stored one, and that row has been removed.',
      },
    ],
    pointAt: [
      'Follow one line: n5 is removed, and an arrow from another node brings it back, always with counter 30.',
      'The stale stretches overlap, so nobody is left to send n5’s row. Many courses count T_cleanup from T_fail: here 8 + 8 seconds, so tCleanupMs is 16,000.',
    ],
  },
}
