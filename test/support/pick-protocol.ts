import { initialScenarioOf } from '../../src/app/playground/controls/changes.ts'
import type { Run } from '../../src/session/session.ts'

/** Chooses a protocol as the header's menu does. */
export function pickProtocol(run: Run, protocol: string): Promise<void> {
  return run.switchProtocol(initialScenarioOf(protocol, run.registry))
}
