/** Draws exercises on the page, where the runs that they need go to a worker. */
import { useEffect, useState } from 'react'
import { runOthers } from '../../../../session/other-runs.ts'
import type { RunHandle } from '../../../../session/session.ts'
import { readScenario } from '../../../../sim/core/scenario.ts'
import type { Simulate } from '../../exercises/exercise.ts'

/** Returns the result of `draw`, null while it is pending, or `failed` if the worker was lost. Memoise `draw`. */
export function useDrawn<Result>(
  { registry }: RunHandle,
  draw: (simulate: Simulate) => Promise<Result>,
): Result | 'failed' | null {
  const [result, setResult] = useState<Result | 'failed' | null>(null)
  useEffect(() => {
    const cancels: (() => void)[] = []
    let isCurrent = true
    const simulate: Simulate = (raw, rounds) =>
      new Promise((resolve, reject) => {
        const read = readScenario(raw, registry)
        if (read.ok) cancels.push(runOthers([read.value], registry, rounds, resolve, reject))
        else reject(new Error(read.error.code))
      })
    draw(simulate).then(
      (drawn) => isCurrent && setResult(drawn),
      () => isCurrent && setResult('failed'),
    )
    return () => {
      isCurrent = false
      for (const cancel of cancels) cancel()
    }
  }, [registry, draw])
  return result
}
