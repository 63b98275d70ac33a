/** The starting point of a custom protocol. */
import { readDraft, readOwnCode, readOwnSettings, saveOwnSettings } from '../../../session/storage/drafts.ts'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { type Code, EMPTY_DECLARATION } from '../../../sim/core/user-code/custom-protocol.ts'
import { SKELETON_SCRIPT } from '../../../sim/script/templates.ts'

export const SCRIPT_FILE_NAME = 'gossip.js'

/** Returns the custom protocol saved in this browser, or the lab's skeleton. */
export function savedOrStarterScript(): Code {
  return readOwnCode() ?? { text: SKELETON_SCRIPT, members: '', declares: EMPTY_DECLARATION }
}

/** Returns the values of the settings that a scenario's script declares. */
export function settingValuesOf({ code, params }: Scenario): Params {
  const declared = code?.declares?.settings ?? []
  return Object.fromEntries(
    declared.map((setting) => [setting.name, params[setting.name] ?? setting.default]),
  )
}

/** Returns the saved values that are valid for a script's settings. */
export function savedSettingsFor({ declares }: Code): Params {
  const saved = readOwnSettings()
  const valid = (declares?.settings ?? []).flatMap(({ name, minimum, maximum }) => {
    const value = Number(saved[name])
    return Number.isInteger(value) && value >= minimum && value <= maximum ? [[name, value] as const] : []
  })
  return Object.fromEntries(valid)
}

/** Saves the values that differ from their defaults, if the scenario runs the protocol that is saved in this browser. */
export function saveSettingsOf({ code, params }: Scenario): void {
  if (!code?.declares || (readDraft(code.text) ?? code.text) !== readOwnCode()?.text) return
  const changed = code.declares.settings.filter((setting) => params[setting.name] !== setting.default)
  saveOwnSettings(Object.fromEntries(changed.map(({ name }) => [name, params[name]])))
}
