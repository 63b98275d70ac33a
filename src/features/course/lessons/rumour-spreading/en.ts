/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Each node is a process running on its own computer. n0 has new information, called a rumour. In every round, each node that knows it sends it to one random node. This way of spreading information is called gossip.',
      question: 'After how many rounds do all 8 nodes know it?',
      hint: 'At best, the informed nodes double each round: 1, 2, 4, 8. Wasted messages add only a few rounds.',
      mistakes: [
        'Doubling in every round is the best case. Some messages go to nodes that already know.',
        'One node per round would mean that only n0 sends. Every node that knows passes it on.',
      ],
      happened: 'All {nodes} knew it after {rounds}.',
      why: 'Every node that receives the rumour helps to spread it. So at first, the number of informed nodes roughly doubles each round: 1, 2, 4. Near the end, most messages go to nodes that already know the rumour. That costs a few extra rounds.',
      source: 'Demers et al. 1987',
    },
    {
      scene: 'Now there are 64 nodes, eight times as many.',
      question: 'How many nodes know the rumour after each round? Draw the curve.',
      hint: 'The informed nodes about double in each round at first. Then the curve flattens, like an S.',
      happened: 'All {nodes} knew it after {rounds}.',
      picture: 'The line counts the nodes that know. The bars count calls to nodes that knew.',
      why: 'Eight times as many nodes take just three more doublings, and only about twice as many rounds. The last few take longer, since random messages rarely reach them. On average, n nodes need about log₂ n + ln n + 1 rounds: 11 for 64 nodes. The time grows logarithmically.',
      source: 'Pittel 1987',
    },
  ],
  practice:
    'This cluster has 32 nodes. How many rounds will the rumour take to reach them all? Make a guess, then press Play and count.',
  practiceHint:
    'Doubling takes 5 rounds, and the last nodes take longer. Read the round in which the very last node learns it.',
  modelAnswer:
    'It takes 10 rounds in this run. The informed nodes nearly double at first. Later, most calls reach a node that already knows.',
  notes: {
    aim: 'Gossip reaches n nodes in O(log n) rounds, with no coordinator and one message per node per round. Every later timeout has to allow for this time.',
    mistakes: [
      {
        answer: '7 or 8 rounds, one node per round',
        reply: 'This counts only n0 as a sender. Ask who sends in the second round.',
      },
      {
        answer: '3 rounds, because 2³ = 8',
        reply: 'That is the best case. It needs every message to reach a node that does not know yet.',
      },
      {
        answer: 'A straight line, or eight times as long for 64 nodes',
        reply: 'Ask how many doublings lead from 8 to 64.',
      },
    ],
    pointAt: [
      'Step back to the last two rounds. Count the dotted lines: calls to nodes that already know.',
      'The counts along the S: doubling at first, then a slow tail, where the bars of wasted messages grow.',
    ],
  },
}
