/** Checks that a scenario's script compiles. */
import { describeDiagnostic } from '../formats/script-errors.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { scriptDeclaration } from '../sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { compile } from '../sim/script/program.ts'

/** Returns a sentence with the script's first error, or null if it has none or there is no script. */
export function compileErrorOf(scenario: Scenario): string | null {
  const compiled = scenario.code && compile(scenario.code.text, scriptDeclaration(scenario, LOCAL_REGISTRY))
  const first = compiled?.ok === false && compiled.diagnostics[0]
  return first ? `The script does not compile. ${describeDiagnostic(first)}` : null
}
