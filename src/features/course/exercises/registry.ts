/** Draws an exercise from a seed, in any language. */

import type { Language } from '../../../locales/language.ts'
import { createRng, hashString, type Rng } from '../../../sim/core/math/rng.ts'
import { type ExerciseText, enProblems } from '../messages/en/problems.ts'
import { zhProblems } from '../messages/zh/problems.ts'
import { complete, design, probes, quorum, tradeoffs } from './detectors.ts'
import { endgame, pushSum } from './dissemination.ts'
import type { Demo, Exercise, Problem, Simulate } from './exercise.ts'
import { EXERCISES, type ExerciseName } from './list.ts'
import { expiry, merge } from './tables.ts'

export const EXERCISE_TEXTS: Readonly<Record<Language, ExerciseText>> = { en: enProblems, zh: zhProblems }

/** An exercise with its numbers drawn. */
export interface DrawnExercise {
  readonly name: ExerciseName
  readonly demo: Demo
  toProblem(language: Language): Problem
}

type Drawer = (rng: Rng, simulate: Simulate) => Promise<Omit<DrawnExercise, 'name'>>

function drawer<Given>({ draw, toProblem }: Exercise<Given>): Drawer {
  return async (rng, simulate) => {
    const { given, demo } = await draw(rng, simulate)
    return { demo, toProblem: (language) => toProblem(given, EXERCISE_TEXTS[language]) }
  }
}

const DRAWERS: Readonly<Record<ExerciseName, Drawer>> = {
  endgame: drawer(endgame),
  merge: drawer(merge),
  expiry: drawer(expiry),
  complete: drawer(complete),
  design: drawer(design),
  probes: drawer(probes),
  tradeoffs: drawer(tradeoffs),
  quorum: drawer(quorum),
  'push-sum': drawer(pushSum),
}

export const MAX_SEED_LENGTH = 40

/** Any text is a seed, so that a student's id or a group's name will do. */
export function readSeed(written: string | null): string {
  return written?.trim().slice(0, MAX_SEED_LENGTH) || '1'
}

export async function drawExercise(
  name: ExerciseName,
  seed: string,
  simulate: Simulate,
): Promise<DrawnExercise> {
  return { name, ...(await DRAWERS[name](createRng(hashString(seed), 0, 0, name), simulate)) }
}

/** Draws every exercise. Each has the same numbers as when it is drawn alone. */
export function drawWorksheet(seed: string, simulate: Simulate): Promise<readonly DrawnExercise[]> {
  return Promise.all(EXERCISES.map(({ name }) => drawExercise(name, seed, simulate)))
}
