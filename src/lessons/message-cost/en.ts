/** The lesson's text in English. */
import type { LessonText } from '../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'The simplest way to detect failures is to use all-to-all heartbeats. In every round, each node sends a heartbeat to every other node. This cluster has 32 nodes.',
      question: 'How many messages does one node send per round?',
      happened: 'Each node sent {messages} per round.',
      why: 'Each node sends one heartbeat to each of the other 31. In total that is 32 × 31, nearly a thousand messages per round. Twice as many nodes would send about four times as many messages: the load grows quadratically.',
      source: 'van Renesse et al. 1998',
    },
    {
      scene:
        'These 32 nodes run SWIM. In every round, each node pings just one other node, which replies with an ack. Updates about other members are piggybacked: they travel inside the pings and acks.',
      question: 'How many messages does one node send per round now?',
      happened: 'On average, each node sent {messages} per round.',
      why: 'A node sends one ping of its own and, on average, one ack. With a thousand nodes it would still send two messages: the load per node is constant. The price is that an update takes a little longer to reach every node. That is the trade-off of gossip.',
      source: 'SWIM: Das et al. 2002',
    },
  ],
  turn: 'These 64 nodes run SWIM. Press Play and open the “Spread” view. “Network load” shows how much they send.',
}
