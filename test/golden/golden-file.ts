/**
 * Golden files: expected output stored as readable text. They are rewritten only on request, and the diff should then
 * be reviewed: GOLDEN=write npx vitest run test/golden.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'

const writes = process.env.GOLDEN === 'write'
const folder = join(import.meta.dirname, 'expected')

/** The maximum line length of a golden file. */
const WIDTH = 160
/** The prefix of a continuation line. No original line starts with it. */
const CONTINUED = '\n    '

/** Where long lines are wrapped, from coarse to fine: between elements, sub-paths, points and clauses. */
const SEAMS = [/(?<=>)(?=<)/, /(?<=[\dZ"])(?=M-?[\d.])/, /(?<=[\dZ])(?=[A-Z]-?[\d.])/, /(?<=[.;:] )/]

/** Expects a text to match its golden file. */
export function expectGolden(name: string, text: string): void {
  const path = join(folder, `${name}.golden.txt`)
  const folded = fold(text)
  if (writes) writeFileSync(path, folded)
  expect(folded).toBe(readFileSync(path, 'utf8'))
}

/** The same for a table whose rows are checked individually by name. */
export function goldenRows(name: string, rows: ReadonlyMap<string, () => string>): (row: string) => void {
  const path = join(folder, `${name}.golden.txt`)
  const lineOf = (row: string): string => `${row}: ${rows.get(row)?.()}`
  if (writes) writeFileSync(path, fold(`${[...rows.keys()].map(lineOf).join('\n')}\n`))
  return (row) => {
    const lines = unfold(readFileSync(path, 'utf8')).split('\n')
    expect(lineOf(row)).toBe(lines.find((line) => line.startsWith(`${row}: `)))
  }
}

/** Losslessly wraps long lines at separators, so that a diff shows what changed. */
function fold(text: string): string {
  if (text.includes(CONTINUED)) throw new Error('a line of this text looks like a continuation line')
  return text
    .split('\n')
    .map((line) => broken(line, SEAMS).join(CONTINUED))
    .join('\n')
}

/** Reverses `fold`. */
function unfold(folded: string): string {
  return folded.replaceAll(CONTINUED, '')
}

function broken(line: string, [seam, ...finer]: readonly RegExp[]): readonly string[] {
  if (line.length + CONTINUED.length <= WIDTH) return [line]
  return seam === undefined
    ? filled(line.split(/(?= )/))
    : line.split(seam).flatMap((part) => broken(part, finer))
}

/** Packs words into as few lines as possible. */
function filled(words: readonly string[]): readonly string[] {
  const lines = ['']
  for (const word of words) {
    const line = `${lines.at(-1)}${word}`
    if (line.length + CONTINUED.length > WIDTH) lines.push(word)
    else lines[lines.length - 1] = line
  }
  return lines.filter((line) => line !== '')
}
