/** The declaration of a protocol of one's own as it is typed, before it is one. */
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
  /** With commas between them. */
  readonly messages: string
  readonly settings: readonly TypedSetting[]
}

export const NEW_SETTING: TypedSetting = { name: '', default: '1', minimum: '0', maximum: '100' }

/** A declaration, as it would have been typed. */
export function typedOf({ stamp, messages, settings }: OwnDeclaration): Typed {
  const typed = ({ name, ...numbers }: OwnSetting): TypedSetting => ({
    name,
    default: String(numbers.default),
    minimum: String(numbers.minimum),
    maximum: String(numbers.maximum),
  })
  return { stamp, messages: messages.join(', '), settings: settings.map(typed) }
}

/** What was typed, as the declaration that it means, or what is wrong with it. */
export function readTyped({ stamp, messages, settings }: Typed): Result<OwnDeclaration> {
  return readOwn({
    stamp,
    messages: messages.split(/[,，、]/).flatMap((name) => name.trim() || []),
    settings: settings.map(({ name, ...numbers }) => ({
      name: name.trim(),
      default: numberIn(numbers.default),
      minimum: numberIn(numbers.minimum),
      maximum: numberIn(numbers.maximum),
    })),
  })
}

function numberIn(typed: string): number {
  return typed.trim() === '' ? Number.NaN : Number(typed)
}
