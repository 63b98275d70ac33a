/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'These nodes run SWIM. Once a second, each pings one other node, which answers with an ack. A missing ack can be the fault of the node or of the network path. A table lists each member as alive, suspect or dead. n5 is about to be killed.',
      question: 'In which order will these five things happen?',
      events: [
        'A timer runs out: n5 is declared dead',
        'Three others are asked to ping n5',
        'Every table shows n5 as suspect',
        'A node pings n5 and gets no ack',
        'One table shows n5 as suspect',
      ],
      happened: 'n5 was first suspected, and later declared dead.',
      picture: 'Read the five events from left to right, starting with n0’s ping.',
      why: 'The ack may have been lost, so a ping-req asks three others to try: an indirect probe. That can fail too, so n5 is only suspected at first. The suspicion spreads on the pings, and each node that learns of it starts a suspicion timer. Until the timer runs out, n5 can still show that it is alive.',
      source: 'SWIM: Das et al. 2002',
    },
    {
      scene:
        'This time n5 was not killed, but paused for 5 seconds. n3’s ping failed. Now the other tables show n5 as suspect, and their suspicion timers are running. n5 is about to resume. Updates can arrive late and out of order. So each state has a version beside it, the incarnation number.',
      question: 'What makes the others list n5 as alive again?',
      choices: [
        {
          answer: 'The suspicion ends by itself',
          reply: 'When a suspicion timer runs out, the member is declared dead.',
        },
        {
          answer: 'n5 hears of the suspicion and refutes it',
          reply: 'Correct.',
        },
        {
          answer: 'Any message from n5 will do',
          reply: 'A message with the old incarnation number may predate the suspicion. So it proves nothing.',
        },
      ],
      happened: 'Every table now shows n5 as alive, with incarnation 1.',
      why: 'n5 learns that it is suspected. It increases its incarnation number, which no other node may change, and announces that it is alive. An update with a higher incarnation number overrides the suspicion. It spreads from table to table and stops each suspicion timer.',
      source: 'SWIM: Das et al. 2002',
    },
  ],
  practice:
    'In round 10 (10 s), n5 is paused for 15 seconds. Does it resume before the suspicion timers run out? Press Play.',
  practiceHint:
    'The others’ timers keep running while n5 is paused. Look at what they believe just before it resumes, in round 25.',
  modelAnswer:
    'No. n5 is declared dead 7 seconds into its pause of 15. A paused node cannot refute, so suspicion protects it only during a short pause.',
  notes: {
    aim: 'SWIM guards twice against a false verdict: indirect probes cover a bad path, and suspicion covers a slow member. Incarnation numbers order the claims.',
    mistakes: [
      {
        answer: 'n5 is suspected as soon as a ping gets no ack',
        reply: 'The fault may be in the path between the two. Ask how to test n5 over other paths.',
      },
      {
        answer: 'n5 is declared dead before the others hear of it',
        reply: 'The suspicion is spread first, so that n5 can hear it and object.',
      },
      {
        answer: 'Any message from n5 ends the suspicion',
        reply: 'Gossip arrives out of order. Ask how a node can tell whether “alive” or “suspect” is newer.',
      },
    ],
    pointAt: [
      'The ping without an ack, and the three ping-reqs. In Space–time, read the five events from left to right.',
      'The step in which n5 raises its incarnation number. Wherever the 1 arrives, it ends a suspicion.',
    ],
  },
}
