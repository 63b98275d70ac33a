/** Reads the files that commands are given. */
import { readFileSync } from 'node:fs'
import { describeProblem } from '../experiments/describe-problem.ts'
import { type Results, readResults } from '../experiments/sweep/results.ts'
import { readScenario, type Scenario } from '../sim/core/scenario.ts'
import { CROWD_REGISTRY, LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import type { Context } from './context.ts'
import { CliError, reasonOf, unwrap } from './errors.ts'

export function readInput(path: string, exitCode?: number): Buffer {
  try {
    return readFileSync(path)
  } catch (error) {
    throw new CliError(`Cannot read ${path}: ${reasonOf(error)}.`, exitCode)
  }
}

export function parseJson(text: string, source: string): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    throw new CliError(`Cannot parse ${source} as JSON: ${reasonOf(error).replaceAll(/\s+/g, ' ')}.`)
  }
}

/** Reads a scenario from a file, or from standard input if the path is "-". */
export async function loadScenario(path: string, context: Context): Promise<Scenario> {
  const source = path === '-' ? 'standard input' : path
  const text = path === '-' ? await context.readStdin() : readInput(path).toString()
  return unwrap(readScenario(parseJson(text, source), LOCAL_REGISTRY), source)
}

/** Reads a results file that `sweep` wrote. */
export function loadResults(path: string): Results {
  const results = readResults(readInput(path).toString(), CROWD_REGISTRY)
  if (results.ok) return results.value
  throw new CliError(`${path} is not a results file written by sweep. ${describeProblem(results.problem)}`)
}
