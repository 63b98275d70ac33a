import { err, ok, type Result } from '../core/problem.ts'

/** Parses untrusted JSON. Never throws. */
export function readJson(text: string): Result<unknown> {
  try {
    return ok(JSON.parse(text))
  } catch {
    return err('not-json')
  }
}
