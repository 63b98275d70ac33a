/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'These 10 healthy nodes have just started, so some lists are still incomplete. Once a second, each sends its member list to one other node. A new timestamp reaches half of the nodes in about 3 seconds, and nearly all in 6. When it is 5 seconds old, its entry is stale: the member is presumed dead.',
      question: 'At any one moment, what percentage of a node’s entries is stale, on average?',
      hint: 'Compare the timeout with the time to spread. After 5 seconds, a timestamp has reached most nodes, but not all.',
      mistakes: ['No node has failed, but a node cannot see that. It sees only the age of a timestamp.'],
      happened: 'On average, {share} were wrongly stale.',
      picture: 'The bars sort the entries by age. Those past the timeout add up to the answer.',
      why: 'A timestamp ages as it travels. Gossip is random, so one may turn 5 seconds old before a newer one arrives. A healthy member is then presumed dead: a false positive. The fewer of these, the higher a detector’s accuracy.',
      source: 'adapted from van Renesse et al. 1998',
    },
    {
      scene:
        'Now there are 40 nodes. The outlined column is what they hold for n0. A new timestamp needs 5 to 6 seconds to reach half of them. The timeout is still 5 seconds.',
      question: 'With 40 nodes, what percentage is stale at any one moment?',
      hint: 'Compare the timeout with the time to spread. After 5 seconds, a timestamp has reached only about half of the nodes.',
      mistakes: [
        'That is the share with 10 nodes. The timeout is the same, but a timestamp now takes longer to spread.',
      ],
      happened: 'With {nodes}, {share} were wrongly stale.',
      picture: 'With 40 nodes, the ages have moved past the same timeout.',
      why: 'In a larger cluster, a timestamp needs more rounds to reach every node. It is older when it arrives, and often expires before the next one comes. To keep the same accuracy, the timeout must grow with the cluster.',
      source: 'adapted from van Renesse et al. 1998',
    },
  ],
  practice:
    'Of these 20 nodes, only n3 has failed. Drag the timeout’s line to the right until the whole run has no false positives. The last few are too rare for a bar. See how much later n3’s failure is detected.',
  modelAnswer:
    'The timeout must exceed the greatest age that a healthy node’s timestamp reaches. Here the bars end at 12 seconds, but a few timestamps get almost 15 seconds old. They are too rare for a bar. Each second that you add delays the detection of n3 by a second.',
  notes: {
    aim: 'A timeout must exceed the time that a heartbeat needs to spread. A shorter one detects failures sooner, but marks healthy members stale.',
    mistakes: [
      {
        answer: '0%: no node has failed, and no message is lost',
        reply: 'A node sees only the age of a timestamp. Ask how old one is after five random hops.',
      },
      {
        answer: 'The same share with 40 nodes, since the timeout is the same',
        reply: 'Recall log₂ n + ln n. The spread time has grown, and the timeout has not.',
      },
    ],
    pointAt: [
      'While it runs, the stale cells in Matrix: each row is one node’s list. Then the bars to the right of the timeout, which add up to the answer.',
      'The timeout is in the same place, but with 40 nodes the ages have moved to the right of it.',
    ],
  },
}
