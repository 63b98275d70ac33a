/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'For a minute, n0 to n5 were cut off from the rest: a network partition. Each half has presumed the other dead, and removed it. But every node keeps calling a few fixed addresses, its seed nodes. For n6 to n11, these are n0, n1 and n2. The partition is about to heal.',
      question: 'Do the two halves merge again?',
      choices: [
        {
          answer: 'Yes, automatically',
          reply: 'Correct.',
        },
        {
          answer: 'No, they remain separate',
          reply:
            'These nodes contact even the seed nodes that they have removed, so a message soon gets through.',
        },
      ],
      happened: 'The halves are one cluster again.',
      picture: 'The lines are beliefs about n11. Its call to the seed node n1 crosses first.',
      why: 'A node that has removed a seed node from its list still knows the address, and tries it again. So messages cross between the halves as soon as the partition heals. Gossip does the rest: nodes compare whole member lists and keep the newer entries. Repairing differences in this way is called anti-entropy.',
      source: 'Demers et al. 1987',
    },
    {
      scene:
        'These nodes run SWIM, and were also partitioned for a minute. But they stop contacting a member 30 seconds after declaring it dead. They call their seed nodes only to join. The partition is about to heal.',
      question: 'Do the two halves merge again?',
      choices: [
        {
          answer: 'Yes, automatically',
          reply: 'The network works again, but no node contacts the other half any more.',
        },
        {
          answer: 'No, they remain separate',
          reply: 'Correct.',
        },
      ],
      happened: 'A minute later, the cluster is still split.',
      why: 'Each half has declared the other dead and no longer contacts it. So neither half ever learns that the partition has healed. The network has recovered, but the cluster has not. An operator or another program has to join the halves again.',
      source: 'HashiCorp memberlist',
    },
  ],
  practice:
    'These are the same SWIM nodes, but the partition lasts only 8 seconds. Do the halves merge again? Press Play.',
  practiceHint:
    'The halves stay apart only if they have declared each other dead. Look at who is only suspected when the partition ends.',
  modelAnswer:
    'Yes. When the partition ends, most nodes have not been declared dead yet. So messages cross again, and the suspected nodes refute. The remaining wrong entries need the periodic exchange of whole lists, which takes until round 49.',
  notes: {
    aim: 'To each half, a partition looks like the failure of the other. The cluster reunites only if some node contacts a member that it believes dead.',
    mistakes: [
      {
        answer: 'The halves stay apart in the first run',
        reply:
          'Timed-out members are normally not contacted. Seed nodes are the exception, here once they have been removed.',
      },
      {
        answer: 'The halves merge in the second run: the network works again',
        reply:
          'Ask who sends the first message across. Serf, which is built on memberlist, retries failed members for this reason.',
      },
    ],
    pointAt: [
      'The first message that crosses to a seed node, and how quickly the lines turn to alive after it.',
      'That no message crosses between the halves, although nothing blocks it.',
    ],
  },
}
