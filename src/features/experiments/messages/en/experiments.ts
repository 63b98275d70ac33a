/** The Experiments page and its ready-made questions, in English. */
import type { Format } from '../../../../locales/format.ts'

/** The two ends of a line in a question's chart. */
interface Line {
  readonly first: { readonly x: number; readonly y: number }
  readonly last: { readonly x: number; readonly y: number }
}

interface QuestionText {
  readonly title: string
  readonly about: string
  /** `line` is the chart's first line, and `lineAt` returns any of them. */
  answer(line: Line, lineAt: (index: number) => Line): string
}

const question = (text: QuestionText): QuestionText => text

export const enExperiments = ({ number, tenths, roughly }: Format) => ({
  lead: 'One run is one random sample. Pick a question, and the page answers it from many runs in a few seconds.',
  pending: 'The answer appears here when all runs are done.',
  stopped: 'The runs have stopped. Continue them below the chart to get the answer.',
  cannotResume: 'These runs are unfinished, and cannot be continued under the current rules.',
  own: 'For your own cluster',
  timeoutAbout:
    'Weigh detection time against false positives, for the playground’s cluster or for Consul, Cassandra, Redis and others.',
  custom: 'Design your own experiment',
  customAbout: 'Start from the playground’s cluster, choose the settings to vary, and run it many times.',
  latest: 'Your latest experiment',
  questions: {
    spread: question({
      title: 'How does spread time grow with cluster size?',
      about: 'One node issues an update. Each round, every node gossips with one random peer.',
      answer: ({ first, last }) =>
        `Slowly, with log n. The update reaches all ${first.x} nodes in ${tenths(first.y)} rounds on average. With ${last.x} nodes, ${last.x / first.x} times as many, it takes only ${tenths(last.y)}.`,
    }),
    fanout: question({
      title: 'How much does gossiping to more peers help?',
      about: 'The fanout is the number of peers that a node gossips with in each round.',
      answer: ({ first, last }) =>
        `Less and less. With a fanout of ${first.x} the update needs ${tenths(first.y)} rounds on average. Sending ${last.x / first.x} times as many messages per round shortens that to ${tenths(last.y)}.`,
    }),
    topology: question({
      title: 'How does the topology change spread time?',
      about:
        'Each round, every node gossips with one random neighbour: on a line, a grid or four other topologies.',
      answer: ({ last }, lineAt) =>
        `It grows with n on a line, a ring or two subnets, with √n on a grid, and with log n on the full graph. ${last.x} nodes need ${tenths(last.y)} rounds on a line, ${tenths(lineAt(3).last.y)} on a grid and ${tenths(lineAt(4).last.y)} on the full graph. One random link per node brings the grid down to ${tenths(lineAt(5).last.y)}.`,
    }),
    detection: question({
      title: 'How long does it take to detect a failure?',
      about: 'In a SWIM cluster, a random node is killed at a random moment.',
      answer: ({ first, last }) =>
        `Longer in a larger cluster, mainly because SWIM’s suspicion timeout grows with log n. All have detected the failure after a median of ${roughly(first.y)} among ${first.x} nodes, and ${roughly(last.y)} among ${last.x}.`,
    }),
    loss: question({
      title: 'Does message loss cause false positives?',
      about:
        'No node fails, but messages are lost. A member is marked stale once its timestamp is older than the timeout.',
      answer: ({ first, last }) =>
        `Yes, and steeply. Without loss, a run of 45 s has ${tenths(first.y)} false positives on average. With ${last.x} % loss, it has ${number(Math.round(last.y))}.`,
    }),
    cost: question({
      title: 'How much traffic does failure detection cost?',
      about:
        'Timestamp gossip sends the whole member list. SWIM sends small pings. Both have rounds of 250 ms here.',
      answer: ({ first, last }, lineAt) =>
        `From ${first.x} to ${last.x} nodes, whole lists grow from ${number(Math.round(first.y))} to ${number(Math.round(last.y))} bytes per node and second. SWIM stays at about ${number(Math.round(lineAt(1).last.y))}.`,
    }),
    rumour: question({
      title: 'How many nodes does a rumour miss?',
      about:
        'A node stops spreading a rumour once it has told k peers in a row that already knew it. Replies arrive within the round, as in Demers’s model.',
      answer: ({ first, last }) =>
        `With k = ${first.x}, ${tenths(first.y)} % of the nodes never hear it. With k = ${last.x}, only ${tenths(last.y)} %.`,
    }),
    sampling: question({
      title: 'How soon do partial views forget dead nodes?',
      about:
        'In peer sampling, each node knows 8 others. Half of the nodes are killed, and the links to them are counted 10 rounds later.',
      answer: ({ last }, lineAt) =>
        `Soon only with the healer, which drops its oldest entries. With ${last.x} nodes, ${number(Math.round(lineAt(1).last.y))} % of its links still lead to dead nodes. The swapper is left with ${number(Math.round(lineAt(2).last.y))} %, and the blind policy with ${number(Math.round(last.y))} %.`,
    }),
  },
})
