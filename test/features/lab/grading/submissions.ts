import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Reads a model-written script in the style of a student's. */
export const submission = (name: string): string =>
  readFileSync(join(import.meta.dirname, 'scripts', `${name}.txt`), 'utf8')

export const WORKS = submission('works')

export const STORM = WORKS.replace(
  'body) {',
  "body) {\n  send(from, 'push', body)\n  send(from, 'push', body)",
)
