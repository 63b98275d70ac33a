/** The unvalidated form state of a custom protocol's declaration. */
import {
  type CustomDeclaration,
  type CustomSetting,
  readCustomDeclaration,
} from '../../../core/own-protocol.ts'
import type { Result } from '../../../core/problem.ts'

export interface SettingDraft {
  readonly name: string
  readonly default: string
  readonly minimum: string
  readonly maximum: string
}

export interface DeclarationDraft {
  readonly stamp: CustomDeclaration['stamp']
  /** Comma-separated. */
  readonly messages: string
  readonly settings: readonly SettingDraft[]
}

export const NEW_SETTING: SettingDraft = { name: '', default: '1', minimum: '0', maximum: '100' }

/** Converts a declaration to form state. */
export function toDeclarationDraft({ stamp, messages, settings }: CustomDeclaration): DeclarationDraft {
  const typed = ({ name, ...numbers }: CustomSetting): SettingDraft => ({
    name,
    default: String(numbers.default),
    minimum: String(numbers.minimum),
    maximum: String(numbers.maximum),
  })
  return { stamp, messages: messages.join(', '), settings: settings.map(typed) }
}

/** Parses and validates the form state. */
export function parseDeclarationDraft({
  stamp,
  messages,
  settings,
}: DeclarationDraft): Result<CustomDeclaration> {
  return readCustomDeclaration({
    stamp,
    messages: messages.split(/[,，、]/).flatMap((name) => name.trim() || []),
    settings: settings.map(({ name, ...numbers }) => ({
      name: name.trim(),
      default: parseNumber(numbers.default),
      minimum: parseNumber(numbers.minimum),
      maximum: parseNumber(numbers.maximum),
    })),
  })
}

function parseNumber(typed: string): number {
  return typed.trim() === '' ? Number.NaN : Number(typed)
}
