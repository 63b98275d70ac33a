/** A script's errors as the command and the library report them. */
import type { RunReport } from '../analysis/run.ts'
import { enCodeErrors } from '../locales/en/code-errors.ts'
import { createFormat } from '../locales/format.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { roundOf } from '../sim/core/time/clock.ts'
import { unpackDiagnostic } from '../sim/core/user-code/diagnostic.ts'

export const describeDiagnostic = enCodeErrors(createFormat('en')).diagnostic

/** A crash as the engines report it, with a packed diagnostic. */
interface Crash {
  readonly nodes: readonly number[]
  readonly tick: number
  readonly message: string
}

/** Adds the errors that crashed nodes to a report, if there are any. */
export function withScriptErrors<Report extends Pick<RunReport, 'scriptErrors'>>(
  report: Report,
  crashes: readonly Crash[],
  { params }: Scenario,
): Report {
  // Threads report the crashes of one tick in any order.
  const ordered = crashes
    .flatMap(({ nodes, ...crash }) => nodes.map((node) => ({ node, ...crash })))
    .sort((a, b) => a.tick - b.tick || a.node - b.node)
  const scriptErrors = ordered.flatMap(({ node, tick, message }) => {
    const diagnostic = unpackDiagnostic(message)
    if (diagnostic === null) return []
    return {
      node,
      round: roundOf(tick, params),
      line: diagnostic.line || null,
      message: describeDiagnostic(diagnostic),
    }
  })
  return scriptErrors.length > 0 ? { ...report, scriptErrors } : report
}
