/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Sixteen nodes form a ring. Each sends heartbeats to the next two, its watchers: n0 to n1 and n2, and so on. The rest get none and assume it is alive. A watcher that hears nothing for 1 second tells everyone. Watchers are never replaced. n2 and n3 have just been killed.',
      question: 'How many of the two crashes will be detected?',
      choices: [
        { answer: 'Neither', reply: 'n4 is still running, and it watches both of them.' },
        { answer: 'One', reply: 'n2 has lost its watcher n3, but it has a second one: n4.' },
        { answer: 'Both', reply: 'Correct.' },
      ],
      happened: 'Every running node learned of both crashes.',
      picture: 'n4 got no more heartbeats from n2, and told the others. In Matrix, each crash has a column.',
      why: 'A failure detector is complete if every running node eventually detects every crash. Here each node has two watchers. When two nodes crash, each of them still has a running watcher. So this ring is complete for up to two simultaneous crashes.',
      source: 'Chandra and Toueg 1996',
    },
    {
      scene:
        'The ring is the same: n0’s watchers are n1 and n2, and so on. This time n2, n3 and n4 have just been killed.',
      question: 'Which crash will never be detected?',
      choices: [
        { answer: 'That of n2', reply: 'Correct.' },
        { answer: 'That of n3', reply: 'n3 is watched by n4 and n5, and n5 is running.' },
        { answer: 'That of n4', reply: 'n4 is watched by n5 and n6, and both are running.' },
        { answer: 'All will be detected', reply: 'Name the watchers of n2. Is either of them running?' },
      ],
      happened: 'After {after}, every running node still thinks that n2 is alive.',
      picture: 'The status below says “pending”, because no run can show “never”.',
      why: 'Its watchers, n3 and n4, crashed with it, so nobody expects its heartbeats. Waiting longer cannot help: completeness is lost. With k watchers for each node, the ring tolerates k simultaneous crashes. To tolerate more, it must replace crashed watchers.',
      source: 'Chandra and Toueg 1996',
    },
    {
      scene:
        'A detector is accurate if it reports only nodes that have crashed. Now no node crashes. But for 2 seconds, every message from n2 to n3 is lost. Its other watcher, n4, still hears it.',
      question: 'Which property does this run violate?',
      choices: [
        { answer: 'Completeness', reply: 'Nothing has crashed, so there is no crash to miss.' },
        { answer: 'Accuracy', reply: 'Correct.' },
        { answer: 'Neither', reply: 'n3 does not ask n4. One watcher’s timeout is enough.' },
      ],
      happened: 'n3 declared n2 dead, although n2 was running.',
      why: 'To n3, lost heartbeats look exactly like a crash. A longer timeout would survive this outage, but not a longer one. When messages can be lost or delayed without limit, no detector is both complete and accurate. Real systems keep completeness, and make false positives rare.',
      source: 'Chandra and Toueg 1996',
    },
  ],
  practice:
    'Now the ring is repaired: nodes skip dead members. n2, n3 and n4 crash in round 10. Press Play. Who detects n2, and why so late?',
  modelAnswer:
    'n5 detects it. Both of n2’s watchers crashed with it. n5 starts to watch n2 only once the ring is repaired. Then a second timeout has to run out.',
  notes: {
    aim: 'Completeness and accuracy are separate properties. Completeness is argued from who watches whom, in the worst case. Accuracy cannot be guaranteed once messages can be lost.',
    mistakes: [
      {
        answer: 'The middle one, n3, is missed',
        reply: 'This assumes that both neighbours watch a node. Have the class list the watchers of each.',
      },
      {
        answer: 'n2 will be detected if we wait long enough',
        reply: 'Ask which running node has a timeout for n2.',
      },
      {
        answer: 'A second watcher makes the detector more accurate',
        reply: 'Either watcher can accuse a node, so more watchers mean more false positives.',
      },
    ],
    pointAt: [
      'n4 survives to time n2 out, and tells the others. In Matrix, both columns are crossed out.',
      'No running node has a timer for n2. The indicator says pending: a run cannot show “never”, only an argument can.',
      'The cut link to n3, and n4, whose timer has not run out. Play on: the accuracy indicator stays violated after n2 is believed alive again.',
    ],
  },
}
