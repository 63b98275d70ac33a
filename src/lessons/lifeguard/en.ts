/** The lesson's text in English. */
import type { LessonText } from '../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'These nodes run SWIM: once a second, each pings one other node. A member whose ack is late is suspected, and may then be declared dead. Now n0, n1 and n2 become slow: they pause repeatedly, for a few seconds at a time. The other 9 nodes are healthy.',
      question: 'How many of the 9 healthy nodes will be declared dead?',
      happened:
        '{buried} of the 9 healthy nodes were declared dead. By now, all have shown that they are alive.',
      why: 'A slow node sends a ping, pauses, and reads the ack too late. So it suspects a healthy member. Its suspicion timer then runs out before it has read the refutation, and it declares the member dead. The fault is in the slow node, but the false positives hit the healthy ones.',
      source: 'Lifeguard: Dadgar et al. 2018',
    },
    {
      scene:
        'Now the nodes use Lifeguard, an extension of SWIM. A node that has missed many acks assumes that it is the slow one, and lengthens its timeouts. This is called local health awareness. Also, a suspected member is told of the suspicion at once.',
      question: 'How many of the 9 healthy nodes will be declared dead now?',
      happened: '{buried} of the 9 healthy nodes were declared dead.',
      why: 'A node that gets no acks from anyone is probably the slow one. With local health awareness, it gives the others more time to reply. Suspected members also learn of the suspicion early, so they can refute it in time. Both measures improve accuracy.',
      source: 'Lifeguard: Dadgar et al. 2018',
    },
  ],
  turn: 'Here the nodes track their local health, but the rest of Lifeguard is off. Is that enough? Press Play.',
}
