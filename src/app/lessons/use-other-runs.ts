import { useEffect, useState } from 'react'
import { readScenario } from '../../core/scenario.ts'
import { type Answer, isCompleteAnswer, type Question } from '../../lessons/lesson.ts'
import { runOthers, withOtherSeeds } from '../../run/other-runs.ts'
import type { Run } from '../../run/run.ts'

/** The number of runs with other seeds. */
export const OTHER_RUNS = 100

/** Runs the question with other seeds while `isEnabled`, and returns their answers as they arrive. */
export function useOtherRuns(run: Run, question: Question | null, isEnabled: boolean): readonly Answer[] {
  const [answers, setAnswers] = useState<readonly Answer[]>([])
  useEffect(() => {
    setAnswers([])
    if (question === null || !isEnabled) return
    // Parse the question's own scenario, because the page may still be loading it.
    const scenario = readScenario(question.scenario, run.registry)
    if (!scenario.ok) return
    const others = withOtherSeeds(scenario.value, OTHER_RUNS)
    return runOthers(others, run.registry, question.lastRound, (played) => {
      const tick = question.end(played)
      const answer = tick === null ? [] : question.answer(played, tick)
      // With another seed, the question may have no answer.
      if (isCompleteAnswer(question.form, answer)) setAnswers((previous) => [...previous, answer])
    })
  }, [run, question, isEnabled])
  return answers
}
