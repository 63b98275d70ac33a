/** Formatting that the commands share. */
import { RULES_EDITION } from '../sim/core/digest.ts'
import type { Context } from './context.ts'

/** Prints a report as one line of JSON that names the rules edition. */
export function printReport(context: Context, report: object): void {
  context.stdout(`${JSON.stringify({ rules: RULES_EDITION, ...report })}\n`)
}

/** The examples at the end of a command's help. */
export function examples(...lines: readonly string[]): string {
  const heading = lines.length === 1 ? 'Example:' : 'Examples:'
  return ['', heading, ...lines.map((line) => `  gossip-playground ${line}`)].join('\n')
}
