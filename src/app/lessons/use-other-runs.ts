import { useEffect, useState } from 'react'
import { readScenario } from '../../core/scenario.ts'
import { type Answer, isWhole, type Question } from '../../lessons/lesson.ts'
import { runOthers, withOtherSeeds } from '../../run/other-runs.ts'
import type { Run } from '../../run/run.ts'

/** So many runs with other dice are made. */
export const OTHER_RUNS = 100

/** What happened in runs with other dice, as they come in; none while nobody asks. */
export function useOtherRuns(run: Run, question: Question | null, isAsked: boolean): readonly Answer[] {
  const [answers, setAnswers] = useState<readonly Answer[]>([])
  useEffect(() => {
    setAnswers([])
    if (question === null || !isAsked) return
    // The page may still be on its way to it.
    const scenario = readScenario(question.scenario, run.registry)
    if (!scenario.ok) return
    const others = withOtherSeeds(scenario.value, OTHER_RUNS)
    return runOthers(others, run.registry, question.lastRound, (played) => {
      const tick = question.end(played)
      const answer = tick === null ? [] : question.answer(played, tick)
      // With other dice the question may have no answer at all.
      if (isWhole(question.form, answer)) setAnswers((known) => [...known, answer])
    })
  }, [run, question, isAsked])
  return answers
}
