/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'A rumour is spreading among 64 nodes. In every round, each node that knows it sends it to one random node. This is called push. Just over half of the nodes, 34, already know the rumour.',
      question: 'How many more rounds until all nodes know it?',
      hint: 'Count the nodes that do not know yet. On average, a round of push misses about half of them.',
      mistakes: [
        'One half cannot tell the other in one round. Targets are random, so many messages go to nodes that know.',
      ],
      happened: 'Push took {rounds} to get from half of the nodes to all of them.',
      picture: 'The bracket spans these rounds. The bars count calls to nodes that knew.',
      why: 'With push, the last few nodes can only wait to be contacted. Targets are picked at random, so most messages go to nodes that already know the rumour. Even near the end, a round misses over a third of the remaining nodes on average.',
      earlier: [
        {
          question: 'How many more rounds until all nodes know it?',
          happened: 'Push took {rounds} to get from half of the nodes to all of them.',
        },
        {
          question: 'How many more rounds until all nodes know it?',
          happened: 'Push took {rounds} to get from half of the nodes to all of them.',
        },
      ],
      source: 'Demers et al. 1987',
    },
    {
      scene:
        'Now no node sends the rumour unless it is asked. In every round, each node asks one random node for updates. This is called pull. Again, 34 nodes already know the rumour.',
      question: 'How many rounds does pull need to get from half of the nodes to all of them?',
      hint: 'A node stays uninformed only if it asks another uninformed node. So their share is squared each round: 1/2, 1/4, 1/16.',
      mistakes: ['That is how long push takes. With pull, a node does not have to wait until it is picked.'],
      happened: 'Pull took {rounds} to get from half of the nodes to all of them.',
      picture: 'The two curves start alike. Both brackets begin at 34 nodes, just over half.',
      why: 'With pull, the remaining nodes fetch the rumour themselves. Near the end, almost every node knows it, so almost every request succeeds. At the start, pull is no faster than push: both roughly double the informed nodes each round. Combining the two, called push-pull, is faster than either.',
      earlier: [
        {
          question: 'How many rounds does pull need to get from half of the nodes to all of them?',
          happened: 'Pull took {rounds} to get from half of the nodes to all of them.',
        },
        {
          question: 'How many rounds does pull need to get from half of the nodes to all of them?',
          happened: 'Pull took {rounds} to get from half of the nodes to all of them.',
        },
      ],
      source: 'Demers et al. 1987',
    },
  ],
  practice:
    'These 64 nodes use pull from the very first round. Press Play. How many rounds does the rumour need to reach half of them?',
  practiceHint:
    'Count only until 32 nodes know. Early on, few requests reach an informed node, so their number roughly doubles each round.',
  modelAnswer:
    'It takes 6 rounds, about as many as with push. Early on, each informed node is asked once a round on average. So their number roughly doubles. Pull gains its lead in the second half.',
  notes: {
    aim: 'Push and pull start about equally fast, but pull finishes sooner. With a share p still uninformed, a round of pull leaves p², and a round of push about p/e once p is small.',
    mistakes: [
      {
        answer: 'One more round with push: half tell the other half',
        reply:
          'Targets are random. Half of the messages go to nodes that know, and others hit the same node twice.',
      },
      {
        answer: 'Pull takes as long as push: the same contacts are made',
        reply:
          'Ask what an uninformed node needs. With push it must be picked; with pull it may pick any informed node.',
      },
    ],
    pointAt: [
      'The bars under the bracket: in the last round, 60 of 62 messages go to nodes that already know.',
      'The two brackets. With pull, the dotted line shows that hardly a node asks in vain at the end. Work out ½, ¼, 1/16, 1/256 on the board.',
    ],
  },
}
