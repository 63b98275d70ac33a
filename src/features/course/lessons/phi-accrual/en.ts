/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'Four times a second, each node sends all the others a short message, called a heartbeat. After 0.9 seconds without one, a member is marked stale. So far, this timeout has been long enough. Now the network slows down: the delay varies from message to message, up to 1.5 seconds. Watch n2.',
      question: 'All nodes stay healthy. What happens to the false positives?',
      choices: [
        {
          answer: 'There are many at first, then they stop',
          reply: 'A fixed timeout does not adapt. It stays too short for as long as the network is slow.',
        },
        {
          answer: 'They continue for as long as the network is slow',
          reply: 'Correct.',
        },
      ],
      happened: 'The false positives go on: {late} in the last 7.5 seconds.',
      picture: 'The peaks are gaps between n2’s heartbeats at n0. The boxes count for all pairs.',
      why: 'A timeout of 0.9 seconds suited the fast network. Now the delay varies, which opens longer gaps between heartbeats. So healthy nodes are marked stale again and again. A long but steady delay would open such a gap only once, when it begins.',
      source: 'Hayashibara et al. 2004',
    },
    {
      scene:
        'These nodes have no fixed timeout. Each records the intervals between a member’s heartbeats, and computes φ (phi): how unlikely the current silence is. At φ = 8, a chance of 1 in 100 million, the member is marked stale. Now the network slows down as before. Watch n2.',
      question: 'What happens to the false positives now?',
      choices: [
        {
          answer: 'There are many at first, then they die down',
          reply: 'Correct.',
        },
        {
          answer: 'They continue for as long as the network is slow',
          reply: 'Longer intervals are recorded too. In a history this short, they soon count as normal.',
        },
      ],
      happened: 'False positives in each 7.5 seconds: {early}, then {middle}, then {late}.',
      picture:
        'The dark line is the silence at which φ is 8: n0’s timeout for n2. It is checked once a round, so a brief crossing has no mark.',
      why: 'At first the long gaps look very unlikely, so they run past the timeout. Those that end without a false positive are recorded, and the timeout grows with them. The price is that a real failure would take longer to detect. After a long calm, adapting is slower, because the old intervals outweigh the new.',
      earlier: [
        {
          question: 'What happens to the false positives now?',
          choices: [
            { answer: 'There are a few at most, then they stop', reply: '' },
            { answer: 'They continue for as long as the network is slow', reply: '' },
          ],
          happened: 'False positives: {all} in total, {late} in the last 30 rounds.',
        },
      ],
      source: 'Hayashibara et al. 2004',
    },
  ],
  practice:
    'The timeout is fixed again. The chart shows the pair with the longest gap. Drag the Timeout slider up until the whole run has no false positives.',
  modelAnswer:
    'A timeout of 1.7 seconds outlasts the longest gap between two heartbeats, which is just over 1.6. No node crashes in this run. If one did, its silence would have to climb to the same line, even on a fast network. That is the price: almost twice the wait.',
  earlierPractice: [
    'Here the timeout is fixed again, but at 2 seconds. Is that enough to avoid false positives? Press Play, and think about what it costs.',
  ],
  notes: {
    aim: 'No fixed timeout suits every network. A phi accrual detector, as in Cassandra and Akka, derives it from the intervals that it has observed.',
    mistakes: [
      {
        answer: 'The fixed timeout’s false positives stop by themselves',
        reply:
          'A steady delay would only shift the heartbeats. Here the delay varies, so long gaps keep occurring.',
      },
      {
        answer: 'Phi has no false positives, and no cost',
        reply: 'It errs until it has seen some long gaps. Afterwards it detects a real failure later.',
      },
    ],
    pointAt: [
      'The silences that reach the flat timeout, right to the end, and the cluster’s counts, which do not fall.',
      'The silence at which φ reaches 8. It rises above the gaps, and the cluster’s counts fall.',
    ],
  },
}
