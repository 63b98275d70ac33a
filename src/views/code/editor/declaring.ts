/** The unvalidated form state of a custom protocol's declaration. */
import { type OwnDeclaration, type OwnSetting, readOwn } from '../../../core/own-protocol.ts'
import type { Result } from '../../../core/problem.ts'

export interface TypedSetting {
  readonly name: string
  readonly default: string
  readonly minimum: string
  readonly maximum: string
}

export interface Typed {
  readonly stamp: OwnDeclaration['stamp']
  /** Comma-separated. */
  readonly messages: string
  readonly settings: readonly TypedSetting[]
}

export const NEW_SETTING: TypedSetting = { name: '', default: '1', minimum: '0', maximum: '100' }

/** Converts a declaration to form state. */
export function typedOf({ stamp, messages, settings }: OwnDeclaration): Typed {
  const typed = ({ name, ...numbers }: OwnSetting): TypedSetting => ({
    name,
    default: String(numbers.default),
    minimum: String(numbers.minimum),
    maximum: String(numbers.maximum),
  })
  return { stamp, messages: messages.join(', '), settings: settings.map(typed) }
}

/** Parses and validates the form state. */
export function readTyped({ stamp, messages, settings }: Typed): Result<OwnDeclaration> {
  return readOwn({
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
