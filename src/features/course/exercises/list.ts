/** The exercises' names and their place in the course. Their code is in registry.ts, which loads later. */

/** `?lesson=exercise-merge` opens the exercise `merge`, and `&at=7` gives it the seed 7. */
export const EXERCISE_PREFIX = 'exercise-'

/** `follows` names the lesson that teaches what the exercise asks. */
export const EXERCISES = [
  { name: 'endgame', follows: 'asking' },
  { name: 'merge', follows: 'zombies' },
  { name: 'expiry', follows: 'zombies' },
  { name: 'complete', follows: 'completeness' },
  { name: 'design', follows: 'completeness' },
  { name: 'probes', follows: 'suspicion' },
  { name: 'tradeoffs', follows: 'suspicion' },
  { name: 'quorum', follows: 'learning' },
  { name: 'push-sum', follows: 'averaging' },
] as const

export type ExerciseName = (typeof EXERCISES)[number]['name']
