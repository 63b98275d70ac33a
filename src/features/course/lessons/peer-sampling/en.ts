/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'In a huge cluster, no node can list all members. Here each of 32 nodes knows only 8 random others: its partial view, drawn as links. n0’s is listed. Together the links form the overlay. Every round, a node swaps a few entries with a member of its view. This is peer sampling. Half of the nodes are about to be killed.',
      question: 'What happens to the overlay of the survivors?',
      choices: [
        {
          answer: 'It breaks into small pieces',
          reply: 'Each survivor keeps about 4 links, to random nodes all over the cluster.',
        },
        {
          answer: 'A few nodes are cut off',
          reply: 'Such a node must lose all 8 links, and every link to it as well. That is very rare.',
        },
        { answer: 'It stays connected', reply: 'Correct.' },
      ],
      happened: 'All {largest} are connected, but {dead} of their links lead to dead nodes.',
      picture: 'The solid links join the survivors. The dashed ones lead to dead nodes.',
      why: 'Swapping keeps each view close to a random sample of the cluster. So a survivor loses about half of its 8 links. The chance of losing all is below 1 in 256, and even then others probably know it. A few random links per node are enough to connect a graph.',
      source: 'Jelasity et al. 2007',
    },
    {
      scene:
        'Again half of the nodes have been killed, and no node detects failures. But in each exchange, a node’s entries grow older, and it sends a new one for itself. A policy decides what a full view drops. So far it was the swapper, which drops the entries that it has just sent. These nodes use the healer, which drops the oldest.',
      question: 'Which policy forgets the dead nodes sooner?',
      choices: [
        { answer: 'The healer', reply: 'Correct.' },
        {
          answer: 'Neither: they take about equally long',
          reply: 'Neither knows who is dead. But age gives the dead away, and only the healer drops by age.',
        },
        {
          answer: 'The swapper',
          reply: 'What it drops lives on in its partner’s view. The dead entries only move around.',
        },
      ],
      happened: '10 rounds after the kill, only {dead} of the healer’s entries are for dead nodes.',
      picture: 'The bars sort the entries by age. Those for dead nodes have a cross.',
      why: 'A dead node sends no new entries for itself. The healer keeps dropping its oldest entries, and only running nodes replace theirs. So the dead fade out, without a timeout or a ping. The few that remain are mostly young, because entries age only in a completed exchange.',
      source: 'Jelasity et al. 2007',
    },
    {
      scene:
        'A node’s in-degree is the number of views that hold it. The higher it is, the more messages the node gets. The nodes start as a ring, where every in-degree is 8. With the swapper they stay close to that: their standard deviation is about 2. This run uses the healer, and no node fails.',
      question: 'How even are the healer’s in-degrees, compared with the swapper’s?',
      choices: [
        { answer: 'More even', reply: 'The healer favours young entries, not nodes that few others know.' },
        {
          answer: 'About as even',
          reply: 'The views are equally long, but some nodes can be in many more of them.',
        },
        { answer: 'Less even', reply: 'Correct.' },
      ],
      happened: 'The healer’s in-degrees have the larger standard deviation.',
      picture: 'The bars count the nodes with each in-degree.',
      why: 'The swapper moves an entry from one view to another, so in-degrees change little. The healer copies it: both partners keep the young entries and drop the old. So some nodes are widely known for a while, at the cost of many others. Neighbours’ views also grow alike. With small views, that alone can split the overlay.',
      source: 'Jelasity et al. 2007',
    },
    {
      scene:
        'These nodes use the healer too. A partition has just cut n0 to n15 off from the rest. It lasts 30 rounds, and then the network works again. No node fails.',
      question: 'Do the two halves merge again?',
      choices: [
        {
          answer: 'Yes, automatically',
          reply: 'A node contacts only members of its view. By then, all of those are in its own half.',
        },
        { answer: 'No, they remain separate', reply: 'Correct.' },
      ],
      happened: '10 rounds after the partition ended, the overlay still has {parts} separate parts.',
      why: 'To the healer, an unreachable node looks like a dead one: its entries grow old and are dropped. Soon no view holds a member of the other half, so no message ever crosses again. Forgetting quickly has this price too. An operator or a seed node has to join the halves.',
      source: 'Jelasity et al. 2007',
    },
  ],
  practice:
    'The same partition is about to begin, but these nodes use the swapper. Do the halves merge again? Press Play, and watch the links between them.',
  practiceHint:
    'The halves stay apart only if they forget each other. Look for links between them just before the partition ends.',
  modelAnswer:
    'Yes. The swapper is slow to forget nodes that do not answer. So links to the other half outlast the partition, and work again when it ends.',
  notes: {
    aim: 'A small random sample of the members is enough to hold a cluster together. What a view drops trades fast repair against even load and surviving a partition.',
    mistakes: [
      {
        answer: 'Losing half of the nodes breaks the overlay',
        reply: 'A line or a ring would break. Ask for the chance that 8 random members are all dead.',
      },
      {
        answer: 'Without a failure detector, no policy can forget the dead',
        reply: 'Only a live node makes new entries for itself, so age does the work of a timeout.',
      },
      {
        answer: 'Views of equal size mean equal load',
        reply: 'That fixes the links out of a node. Its load depends on the links into it.',
      },
      {
        answer: 'The halves merge once the network works',
        reply: 'Ask who still has an address in the other half. These nodes use the seed nodes only to join.',
      },
    ],
    pointAt: [
      'The dashed links, which lead to dead nodes and hardly become fewer. The solid ones still connect all survivors.',
      'The ages of the entries. The swapper keeps old ones, and many are for dead nodes. The healer’s few dead ones are still young: entries age only in an exchange.',
      'The two histograms of in-degree. The healer’s is wider.',
      'The links between the halves: the last is gone long before the partition ends.',
    ],
  },
}
