/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Four times a second, each node sends its member list to one other node. A member is presumed dead once its timestamp is 2.5 seconds old. In a cluster of 8, every node detects a failure within that time. This cluster has 32 nodes, and n5 has just been killed.',
      question: 'How long until all the others have detected the failure?',
      hint: 'Ask when the timeout starts. Every node counts from the moment at which n5 wrote its last timestamp.',
      mistakes: ['Four times the nodes does not mean four times the wait. No node waits for another.'],
      happened: 'All had detected it after {after}.',
      picture: 'The lines are 8 of the 32 nodes. A dot marks when n5’s last timestamp reached it.',
      why: 'The timeout counts from when n5 wrote its last timestamp, however late that arrives. So with timestamps, a larger cluster detects a failure just as quickly. Heartbeat counters are timed from their arrival, so their detection slows down. No failure is missed, which is called completeness.',
      earlier: [
        {
          question: 'How long until all the others have detected the failure?',
          happened: 'All the others had marked n5 stale after {after}.',
        },
      ],
      source: 'adapted from van Renesse et al. 1998',
    },
    {
      scene:
        'This time all 32 nodes are healthy. Still, n1 presumes n0 dead: a false positive. With 8 nodes, that happens about twice in 40 rounds, on average. Among 32 nodes there are 18 times as many pairs.',
      question: 'How many false positives do 32 nodes produce in 40 rounds?',
      choices: [
        {
          answer: 'About 2: the timeout is the same',
          reply: 'The timeout is the same, but a timestamp now takes longer to arrive.',
        },
        {
          answer: 'About 30: each pair errs as often as with 8 nodes',
          reply:
            'There are more pairs, and each also errs more often. Timestamps are older when they arrive.',
        },
        { answer: 'Far more: each pair errs more often', reply: 'Correct.' },
      ],
      happened: 'There were {alarms} in 40 rounds, or 10 seconds.',
      picture:
        'The curves are the age of n0’s timestamp at n1. The boxes count the false positives of all pairs.',
      why: 'In a larger cluster, a timestamp takes longer to spread. Any one pair still errs only now and then, but much more often than among 8 nodes. Over all pairs, that adds up. Completeness and detection time are unchanged, but accuracy has dropped. To restore it, the nodes must send more messages or use a longer timeout.',
      source: 'adapted from van Renesse et al. 1998',
    },
  ],
  practice:
    'This cluster has only 8 nodes, with the same timeout. Press Play. How many false positives are there by round 70?',
  practiceHint:
    'In a small cluster, a timestamp is late rarely, but not never. Pause in round 70, and read the count of false positives.',
  modelAnswer:
    'There are only 3. Among 8 nodes, a timestamp needs fewer rounds to reach everyone. So a row is rarely older than the timeout.',
  notes: {
    aim: 'With timestamps and a fixed timeout, a larger cluster loses accuracy, not speed of detection. The remedy is a longer timeout or a higher fanout. Heartbeat counters are timed from their arrival, so with them detection slows down too.',
    mistakes: [
      {
        answer: '10 seconds: four times the nodes, four times the wait',
        reply:
          'The timeout counts from n5’s last timestamp, not from its arrival. No node waits for another.',
      },
      {
        answer: 'About 30 false positives, in proportion to the pairs',
        reply: 'A good first step. But the chance that one timestamp is late also rises, and steeply.',
      },
    ],
    pointAt: [
      'n5’s last timestamp reaches the lines at different times, yet they turn stale together. Eight of the 32 nodes are shown.',
      'With 32 nodes, n0’s timestamp at n1 is older, and expires once. The count below it is for all 992 pairs.',
    ],
  },
}
