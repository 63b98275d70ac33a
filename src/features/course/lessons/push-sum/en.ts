/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Gossip can also compute a mean. In push-sum, a node starts with its own value as its sum, and a weight of 1. Its estimate is sum divided by weight. Each round it sends half of both to a random node, which adds them to its own. n0 starts with 10 and n1 with 2, and n0 sends first.',
      question: 'What is n1’s estimate once n0’s half has arrived?',
      choices: [
        { answer: '3.5', reply: 'That is 7 / 2. But the weight is halved too, so only 0.5 arrives.' },
        { answer: '4.67', reply: 'Correct.' },
        { answer: '6', reply: 'That is the mean, where both will end. So far n1 has only half of n0’s 10.' },
        { answer: '7', reply: 'That is the new sum. The weight grows too, to 1.5.' },
      ],
      happened: 'n1’s estimate is {estimate}.',
      why: 'n0 sends (5, 0.5) and keeps the same, so its estimate stays 10. n1 now has (7, 1.5), and 7 / 1.5 is 4.67. The sums still add up to 12, and the weights to 2. Sending only moves them: this is mass conservation.',
      source: 'Kempe et al. 2003',
    },
    {
      scene:
        'Now there are six nodes, with the values 10, 2, 13, 5, 16 and 8. Each has just halved its weight of 1, and will halve it again every round.',
      question: 'After 25 rounds, with no message in flight, what will the weights add up to?',
      hint: 'Sending only moves weight between nodes. Add up the weights with which they started.',
      mistakes: [
        'Halving does not make the weights shrink. Each half that leaves one node arrives at another.',
      ],
      happened: 'The weights add up to {weight}, and the estimates have settled at {estimate}.',
      picture: 'The six weights differ and keep changing, but every estimate is the same.',
      why: 'Counting the messages in flight, the sums always add up to 54 and the weights to 6. The halves mix until every node holds the same blend of all six values. Its estimate is then 54 / 6, however much weight it happens to have. On a full graph this takes O(log n) rounds.',
      source: 'Kempe et al. 2003',
    },
    {
      scene:
        'The same run, but n4’s first message is about to be lost. It carries half of n4’s value of 16, and a weight of 0.5. Every later message arrives.',
      question: 'Where do the estimates end up?',
      choices: [
        {
          answer: 'At 9, only a little later',
          reply: 'A lost heartbeat is sent again. But n4 gave this half away, and no node has a copy.',
        },
        { answer: 'All at the same value, below 9', reply: 'Correct.' },
        {
          answer: 'They never agree',
          reply: 'What is left still mixes, so they do agree.',
        },
      ],
      happened: 'The estimates have settled at {estimate}.',
      picture: 'The band spans all six estimates. It closes below the true mean.',
      why: 'The message took 8 of the sum and 0.5 of the weight with it. What remains is 46 / 5.5, or 8.36. All nodes agree on it, and none can tell that it is wrong. So real systems acknowledge each half, or restart the computation from time to time.',
      source: 'Kempe et al. 2003',
    },
  ],
  practice:
    'Kill a node after 20 rounds, and see what the others agree on. Then press Rewind («), and kill n4 in the first round. Why does the late kill do no harm?',
  modelAnswer:
    'A killed node takes its sum and weight with it. Early on, their ratio is not yet the mean, so the others agree on a wrong value. After 20 rounds, every node’s ratio is almost exactly 9. Removing one leaves the rest at 9.',
  notes: {
    aim: 'Push-sum is correct because of an invariant: the total sum and weight never change. Unlike a rumour or a heartbeat, its messages must arrive exactly once.',
    mistakes: [
      {
        answer: 'The receiver averages the two estimates',
        reply: 'It adds sums and weights. An estimate counts only as much as the weight that comes with it.',
      },
      {
        answer: 'The weights shrink towards 0',
        reply:
          'Each half that leaves one node arrives at another. On average a node receives as much as it sends.',
      },
      {
        answer: 'Gossip tolerates loss, so the result is the same',
        reply: 'Merging by maximum can be repeated safely. Adding cannot, so nothing is ever sent twice.',
      },
    ],
    pointAt: [
      'The message’s card, and n0’s estimate, which does not move when it sends.',
      'The stripes, one for each node’s weight. They keep changing, but the top of the stack stays at 6.',
      'The gap between the estimates and the true mean, and the totals before and after the loss.',
    ],
  },
}
