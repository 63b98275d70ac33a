/**
 * Parameters that were added to protocols after their release, with the values that give the released
 * behaviour. Scripts and stored results from before then must work as if these did not exist.
 */
import type { ParameterValue } from './parameter.ts'

export const LATER_PARAMETERS: ReadonlyMap<string, ParameterValue> = new Map<string, ParameterValue>([
  ['topology', 'full'],
  ['watchers', 1],
  ['repair', true],
])
