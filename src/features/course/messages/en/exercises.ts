/** The exercises' titles and controls, in English. */
import type { ByName, LessonHeading } from '../../../../locales/types.ts'

export const enExerciseTitles: ByName<LessonHeading> = {
  endgame: { title: 'Push or pull at the end', asks: 'How many nodes have not heard after two more rounds?' },
  merge: { title: 'Merge two tables', asks: 'A list arrives. What does the table hold afterwards?' },
  expiry: { title: 'Stale, then deleted', asks: 'When does an entry go stale, and when is it deleted?' },
  complete: { title: 'Complete and accurate?', asks: 'How many simultaneous crashes are always detected?' },
  design: { title: 'Design a detector', asks: 'How many watchers does a node need, and at what price?' },
  probes: { title: 'False positives under loss', asks: 'How much do indirect probes help?' },
  tradeoffs: { title: 'Change one thing', asks: 'What is won, and what is lost?' },
  quorum: { title: 'From PFAIL to FAIL', asks: 'How many Redis masters must agree?' },
  'push-sum': { title: 'One step of push-sum', asks: 'What do the sender and the receiver hold afterwards?' },
}

export const enExercises = {
  one: (seed: string): string => `Exercise, seed ${seed}`,
  leave: 'Leave the exercise',
  drawing: 'Drawing the numbers …',
  onGraph: 'Fill in the table on the graph, then check it.',
  check: 'Check',
  right: 'Right',
  wrong: 'Wrong',
  unreadable: 'Enter a number, such as 12 or 0.5.',
  score: (right: number, all: number): string =>
    right === all ? `All ${all} are right.` : `${right} of ${all} are right.`,
  unanswered: (count: number): string => `Not answered yet: ${count}.`,
  solution: 'Show the solution',
  key: (answer: string): string => `Answer: ${answer}`,
  watch: 'Watch it happen',
  another: 'New numbers',
  worksheet: 'Exercise worksheet',
  about: 'Exam questions from a seed, to print with a key or to import into Moodle.',
  lead: 'The same seed gives everyone the same numbers, here and in each exercise. Any word or number will do.',
  seed: 'Seed',
  apply: 'Use this seed',
  include: 'Exercises to include',
  withKey: 'Add the answer key on its own page',
  print: 'Print',
  gift: 'Download for Moodle (GIFT)',
  student: (seed: string): string => `Seed ${seed}. Name:`,
  answerKey: (seed: string): string => `Answer key, seed ${seed}`,
}
