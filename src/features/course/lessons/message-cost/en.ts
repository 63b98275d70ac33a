/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'The simplest way to detect failures is to use all-to-all heartbeats. In every round, each node sends a heartbeat to every other node. This cluster has 32 nodes, and the arrows show only the calls to and from n0.',
      question: 'How many messages does one node send per round?',
      hint: 'Count only what one node sends: one heartbeat to each of the others.',
      mistakes: ['A node sends no heartbeat to itself.'],
      happened: 'Each node sent {messages} per round.',
      picture: 'Each bar counts one node’s messages in one round.',
      why: 'Each node sends one heartbeat to each of the other 31. In total that is 32 × 31, nearly a thousand messages per round. Twice as many nodes would send about four times as many messages: the load grows quadratically.',
      source: 'Das et al. 2002',
    },
    {
      scene:
        'These 32 nodes run SWIM. In every round, each node pings just one other node, which replies with an ack. Updates about other members are piggybacked: they travel inside the pings and acks. The arrows show only the calls to and from n0.',
      question: 'How many messages does one node send per round now?',
      hint: 'A node sends messages even when nothing fails. Count its ping, and its ack to another node’s ping.',
      mistakes: [
        'Acks are messages too. On average, each node is pinged once a round.',
        'Spreading updates takes no extra messages. They are piggybacked on pings and acks.',
      ],
      happened: 'On average, each node sent {messages} per round.',
      picture: 'Both charts have the same scale. SWIM’s one taller bar includes the joins.',
      why: 'A node sends one ping of its own and, on average, one ack. With a thousand nodes it would still send two messages: the load per node is constant. The price is that an update takes a little longer to reach every node. That is the trade-off of gossip.',
      source: 'SWIM: Das et al. 2002',
    },
  ],
  practice:
    'These 64 nodes run SWIM. Press Play and open the “Spread” view, which may be under “More”. After round 20, how many messages does a node send per round, according to “Network load”?',
  practiceHint:
    'Count one node’s pings and acks, not the whole cluster’s. Does a larger cluster change either?',
  modelAnswer: 'About 2, as with 32 nodes. Each node sends one ping per round, and answers one on average.',
  notes: {
    aim: 'All-to-all heartbeats cost n(n − 1) messages a round, and SWIM about 2n. A constant load per node is what lets a cluster grow.',
    mistakes: [
      {
        answer: '32 for all-to-all',
        reply: 'A node sends no heartbeat to itself. Then ask for the total, and for 1,000 nodes.',
      },
      { answer: '1 for SWIM', reply: 'Acks are messages too. On average, each node is pinged once a round.' },
      {
        answer: 'More than 2, because updates must be spread',
        reply: 'Updates are piggybacked. They make messages longer, but add none.',
      },
    ],
    pointAt: [
      'The 31 arrows from n0. Every node sends as many: 992 heartbeats in a round.',
      'The two loads on one scale: 992 heartbeats against 32 pings and 32 acks.',
    ],
  },
}
