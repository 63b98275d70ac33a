import { bad, good, type Result } from '../core/problem.ts'

/** Parses untrusted JSON. Never throws. */
export function readJson(text: string): Result<unknown> {
  try {
    return good(JSON.parse(text))
  } catch {
    return bad('not-json')
  }
}
