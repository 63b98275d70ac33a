/** Runs the script as the user has edited it, from the editor or from the tests. */

import type { Run, RunHandle } from '../../../session/session.ts'
import {
  draftKeyOf,
  isEditedDeclaration,
  readDraft,
  readOwnCode,
  saveEditedDeclaration,
  settleDraft,
} from '../../../session/storage/drafts.ts'
import { parametersOf } from '../../../sim/core/parameters/cluster-parameters.ts'
import { type Params, readValue } from '../../../sim/core/parameters/parameter.ts'
import { type Registry, type Scenario, withoutDefaults } from '../../../sim/core/scenario.ts'
import {
  type Code,
  type CustomDeclaration,
  customDeclarationOf,
  editedCode,
} from '../../../sim/core/user-code/custom-protocol.ts'
import { protocolListingOf } from '../../../sim/script/listings/registry.ts'
import { BLANK_SCRIPT } from '../../../sim/script/templates.ts'
import type { EditorState } from '../../shell.ts'

/** Returns the script before any edits. */
export function originalOf({ code, protocol }: Scenario): string {
  return code?.text ?? protocolListingOf(protocol)?.text ?? BLANK_SCRIPT
}

/** Returns the run's script with the user's edits, or undefined if the run has no script. */
export function draftCode(run: RunHandle, editor: EditorState): Code | undefined {
  const { scenario } = run.store.get()
  const code = savedCode(scenario)
  return code && editedCode(scenario.code, { ...code, ...editor.code })
}

/** Returns the scenario's script with the stored edits of its text and its declaration. */
export function savedCode({ code }: Scenario): Code | undefined {
  if (!code) return undefined
  const draft = readDraft(code.text)
  if (draft === null && !isEditedDeclaration(code.declares)) return code
  const text = draft ?? code.text
  const own = code.declares && readOwnCode()
  return editedCode(code, own?.text === text ? own : { ...code, text })
}

/** Whether the scenario's script has stored edits that have not run. A built-in listing is no such script. */
export function hasStoredEdit(scenario: Scenario): boolean {
  return !isSameScript(savedCode(scenario), scenario.code)
}

function isSameScript(one: Code | undefined, other: Code | undefined): boolean {
  return one?.text === other?.text && JSON.stringify(one?.declares) === JSON.stringify(other?.declares)
}

/** Starts the scenario again with an edited script, as a new branch. */
export async function runDraft(run: RunHandle, code: Code): ReturnType<Run['load']> {
  const { scenario } = run.store.get()
  const params = code.declares ? settingsFor(code.declares, scenario, run.registry) : scenario.params
  // The draft must move as soon as the scenario changes: the user can type on while the workers start.
  const unwatch = run.store.watch(() => {
    const running = run.store.get().scenario.code
    if (running === scenario.code || running?.text !== code.text) return
    unwatch()
    if (isEditedDeclaration(scenario.code?.declares)) saveEditedDeclaration(null)
    settleDraft(scenario.protocol, draftKeyOf(scenario), code.text)
  })
  return run.load({ ...scenario, params, code: editedCode(scenario.code, code) }).finally(unwatch)
}

/** Returns the scenario's parameter values that are still valid under the new declaration. */
export function settingsFor(declares: CustomDeclaration, scenario: Scenario, registry: Registry): Params {
  const { params = {} } = withoutDefaults(scenario, registry) as { readonly params?: Params }
  const declared = parametersOf(customDeclarationOf(declares))
  const valid = declared.flatMap((parameter) => {
    const read = readValue(parameter, params[parameter.name])
    return read.ok ? [[parameter.name, read.value] as const] : []
  })
  return Object.fromEntries(valid)
}
