/** Converts the results of the lab's tests that 1.6.0 has stored for a reload. */
import { isRecord } from '../sim/core/scenario.ts'

/** `tested` was called `subject`. */
export function migrateLabResults<Results extends object>(results: Results): Results {
  const { subject, ...rest } = results as Record<string, unknown>
  const { tested, outcome } = rest
  const tests = isRecord(outcome) && Array.isArray(outcome.tests) && outcome.tests.map(withCurrentStory)
  return { ...rest, tested: subject ?? tested, ...(tests && { outcome: { ...outcome, tests } }) } as Results
}

interface StoredStory {
  readonly node: number
  readonly member: number
  readonly moments: readonly object[]
  readonly line?: unknown
}

/** A story had no cause or line, and all its moments were about its own entry. */
function withCurrentStory(test: { readonly failure?: { readonly story?: StoredStory } }): object {
  const story = test.failure?.story
  if (!story || story.line !== undefined) return test
  const { node, member } = story
  const moments = story.moments.map((moment) => ({ ...moment, node, member, to: null }))
  return { ...test, failure: { ...test.failure, story: { ...story, moments, cause: null, line: null } } }
}
