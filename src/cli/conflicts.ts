/** Finds the file reader's warnings that mean a run would leave out settings that the file gives. */
import type { InputError } from '../sim/core/result.ts'

/** Returns what conflicts and what to do about it, or null if the warning does not affect the result. */
export function describeConflict({ code, values: { path = '', branch } }: InputError): string | null {
  if (code === 'other-branch')
    return `"scenario" differs from the scenario of branch ${branch} in "takes". Make the two agree, or save the one that you mean as a file of its own.`
  if (code !== 'ignored-value') return null
  if (path === 'lines')
    return '"across" overrides the setting that "lines" varies, so every line would be the same. Vary another setting, or remove "lines".'
  if (path === 'scenario')
    return '"scenario" does not apply to a plan that varies "cluster". Move its settings into each of the "clusters".'
  if (/(^|\.)code\.members$/.test(String(path)))
    return 'A script with "declares" runs on every node, so "members" cannot apply. Remove one of the two.'
  return null
}
