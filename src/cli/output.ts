/** Formatting that the commands share. */
import { showControls } from '../sim/core/input/control-characters.ts'
import { RULES_EDITION } from '../sim/core/records/digest.ts'
import type { Context } from './context.ts'

/** Escapes the control characters in all output, so that no command has to remember to. */
export function withVisibleControls(context: Context): Context {
  return {
    ...context,
    stdout: (text) => context.stdout(showControls(text, '\n')),
    stderr: (text) => context.stderr(showControls(text, '\n')),
    rawStderr: context.stderr,
  }
}

/** Prints a report as one line of JSON that names the rules edition. */
export function printReport(context: Context, report: object): void {
  context.stdout(`${JSON.stringify({ rules: RULES_EDITION, ...report })}\n`)
}

/** The examples at the end of a command's help. */
export function examples(...lines: readonly string[]): string {
  const heading = lines.length === 1 ? 'Example:' : 'Examples:'
  return ['', heading, ...lines.map((line) => `  gossip-playground ${line}`)].join('\n')
}

/** Pads each column of a table to its widest cell. */
export function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, column) =>
    rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0),
  )
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('   ')
      .trimEnd(),
  )
}
