/**
 * Golden files: expected output stored as readable text. They are rewritten only on request, and the diff should then
 * be reviewed: GOLDEN=write npx vitest run test/golden.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'

const writes = process.env.GOLDEN === 'write'
const folder = join(import.meta.dirname, 'kept')

/** No line of a golden is longer. */
const WIDTH = 160
/** What was broken off a line begins with this, and no line of a text does. */
const CONTINUED = '\n    '

/** Where a line that is too long is broken, from the coarse to the fine: between elements, sub-paths, points, clauses. */
const SEAMS = [/(?<=>)(?=<)/, /(?<=[\dZ"])(?=M-?[\d.])/, /(?<=[\dZ])(?=[A-Z]-?[\d.])/, /(?<=[.;:] )/]

/** Expects a text to be what it has always been. */
export function expectKept(name: string, text: string): void {
  const path = join(folder, `${name}.golden.txt`)
  const folded = fold(text)
  if (writes) writeFileSync(path, folded)
  expect(folded).toBe(readFileSync(path, 'utf8'))
}

/** The same for a table whose rows are tried one by one, each by its name. */
export function keptRows(name: string, rows: ReadonlyMap<string, () => string>): (row: string) => void {
  const path = join(folder, `${name}.golden.txt`)
  const lineOf = (row: string): string => `${row}: ${rows.get(row)?.()}`
  if (writes) writeFileSync(path, fold(`${[...rows.keys()].map(lineOf).join('\n')}\n`))
  return (row) => {
    const lines = unfold(readFileSync(path, 'utf8')).split('\n')
    expect(lineOf(row)).toBe(lines.find((line) => line.startsWith(`${row}: `)))
  }
}

/** The text with its long lines broken where they have seams, so that a difference shows what moved. Nothing is lost. */
export function fold(text: string): string {
  if (text.includes(CONTINUED)) throw new Error('a line of this text looks like one that was broken off')
  return text
    .split('\n')
    .map((line) => broken(line, SEAMS).join(CONTINUED))
    .join('\n')
}

/** The text as it was before it was folded. */
export function unfold(folded: string): string {
  return folded.replaceAll(CONTINUED, '')
}

function broken(line: string, [seam, ...finer]: readonly RegExp[]): readonly string[] {
  if (line.length + CONTINUED.length <= WIDTH) return [line]
  return seam === undefined
    ? filled(line.split(/(?= )/))
    : line.split(seam).flatMap((part) => broken(part, finer))
}

/** Words in as few lines as they fit. */
function filled(words: readonly string[]): readonly string[] {
  const lines = ['']
  for (const word of words) {
    const line = `${lines.at(-1)}${word}`
    if (line.length + CONTINUED.length > WIDTH) lines.push(word)
    else lines[lines.length - 1] = line
  }
  return lines.filter((line) => line !== '')
}
