/** The lesson's text in English. */
import type { LessonText } from '../../lesson-text.ts'

export const en: LessonText = {
  questions: [
    {
      scene:
        'n5 has been paused for almost 10 seconds. This can happen to any process, for example on an overloaded computer. Its clock keeps running. The timeout is 5 seconds, so all the others presume n5 dead. It is about to resume.',
      question: 'Which nodes will n5 presume dead when it resumes?',
      choices: [
        {
          answer: 'None: it knows that it was paused',
          reply: 'A process is not told that it was paused. It only sees that every timestamp is old.',
        },
        {
          answer: 'A few, at random',
          reply: 'Randomness plays no part here: the timestamps of all the others have expired.',
        },
        {
          answer: 'All the others',
          reply: 'Correct.',
        },
      ],
      happened: 'n5 marked {doubted} stale, so it presumes them all dead.',
      picture: 'In Matrix, n5’s row is its own list. Its column is what the others hold for n5.',
      why: 'While n5 was paused, its clock kept running, but its member list was not updated. When it resumes, all the other timestamps are at least 10 seconds old, well past the timeout. To n5, all the others seem to have failed at once. Each of these is a false positive.',
      source: 'Dadgar et al. 2018',
    },
  ],
  practice:
    'The timeout is 5 seconds. How short a pause is enough for a false positive? Drag the Pause slider up until n11 marks n5 stale.',
  modelAnswer:
    'In this run, 3 seconds are enough. n5’s next timestamp still has to spread, and reaches n11 too late. So a timeout must cover the pause and the time to spread.',
  earlierPractice: [
    'Here n5 is paused for only 3 seconds. Is any node marked stale? Press Play.',
    'Here n5 is paused for only 2 seconds. Is any node marked stale? Press Play.',
  ],
  notes: {
    aim: 'From outside, a paused node looks dead. From inside, everyone else does. Garbage collection and suspended virtual machines cause both.',
    mistakes: [
      {
        answer: 'None: n5 knows that it was paused',
        reply:
          'No code runs during a pause. Ask what n5 could measure to find out; Cassandra checks the time since its own last check.',
      },
      {
        answer: 'None: the waiting messages refresh its list first',
        reply: 'Here the overdue timer fires before they are read. Real programs often do the same.',
      },
    ],
    pointAt: [
      'The cross in Matrix: n5’s column is what the others believe, and its row what it believes. Step on, and watch both clear.',
    ],
  },
}
