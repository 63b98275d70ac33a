/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'So far, any node could contact any other, and a rumour reached 16 nodes in about 7 rounds. Now they form a line. Each round, an informed node tells one of its neighbours, at random. The rumour starts at one end.',
      question: 'After how many rounds do all 16 nodes know it?',
      hint: 'Count the hops from end to end. The node at the front picks the right neighbour every second round, on average.',
      mistakes: [
        'One round per hop is only the lower bound. A node does not know which neighbour is uninformed.',
      ],
      happened: 'All {nodes} knew it after {rounds}.',
      why: 'The topology says which nodes are linked. On a line, nothing doubles: only the node at the front can inform anyone. It picks the wrong neighbour half of the time, so each hop takes two rounds on average. Fifteen hops take about 30 rounds. The time grows in proportion to n.',
      source: 'Feige et al. 1990',
    },
    {
      scene:
        'Now there are four times as many nodes, in a grid of 8 by 8. Each has up to four neighbours. The rumour starts in a corner.',
      question: 'After how many rounds do all 64 nodes know it?',
      hint: 'The distance counts, not the number of nodes. The far corner is 14 hops away, at about two rounds each.',
      mistakes: [
        'Four times the nodes need not take four times as long. Count the hops from corner to corner.',
      ],
      happened: 'All {nodes} knew it after {rounds}.',
      picture: 'The shaded path leads from n0 to the far corner, n63.',
      why: 'The longest distance in a topology is its diameter. Here it is 14 hops, about the same as on a line of 16 nodes. So the grid informs four times as many in about the same time, which grows with √n. One random link for each node shrinks the diameter, and brings the growth back to log n.',
      source: 'Feige et al. 1990',
    },
  ],
  practice:
    'Here are two subnets of 16 nodes. Within each, all nodes are linked, though few links are drawn. Only n15 and n16 join the two. The diameter is just 3. Press Play. Where does the rumour wait, and for how long on average?',
  modelAnswer:
    'It waits at n15, which has the only link to the other subnet. Each round, n15 picks one of its 16 neighbours. So it needs 16 rounds on average to pick n16, although this run was luckier. A small diameter does not rule out a bottleneck.',
  notes: {
    aim: 'The O(log n) of gossip comes from partners chosen across the whole cluster. With local partners the diameter sets the time, and a single link between subnets is a bottleneck.',
    mistakes: [
      {
        answer: '15 rounds on the line, one for each hop',
        reply: 'That is the lower bound. Ask how the node at the front knows which neighbour is uninformed.',
      },
      {
        answer: 'Four times as long on the grid',
        reply: 'Ask for the number of hops from corner to corner.',
      },
      {
        answer: 'Two subnets are fast, because the diameter is 3',
        reply: 'n15 picks the link to n16 once in 16 rounds on average. The diameter is only a lower bound.',
      },
    ],
    pointAt: [
      'The node at the front, in a round in which it sends backwards. All the messages behind it are wasted.',
      'The front that moves diagonally, and then the path of 14 hops to n63. The experiment on topologies plots all six against size.',
    ],
  },
}
