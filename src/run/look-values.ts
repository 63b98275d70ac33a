import type { CallStep } from '../trace/questions/calls.ts'

/** A member's stamp whose spread is being followed. */
export interface Followed {
  readonly member: number
  readonly stamp: number
  /** Follow the member's first stamp at or after this value. */
  readonly next?: true
}

/** What one node believes of another: a cell of the matrix. */
export interface Pair {
  readonly observer: number
  readonly subject: number
}

/** Validates a node index. Like all readers here, it returns undefined for invalid input. */
export function readNode(raw: unknown, nodes: number): number | undefined {
  return isWholeBelow(raw, nodes) ? raw : undefined
}

/** Validates a pair of node indices. */
export function readPair(raw: unknown, nodes: number): Pair | undefined {
  if (typeof raw !== 'object' || raw === null) return undefined
  const { observer, subject } = raw as Partial<Record<keyof Pair, unknown>>
  return isWholeBelow(observer, nodes) && isWholeBelow(subject, nodes) ? { observer, subject } : undefined
}

/** Validates a followed stamp. */
export function readFollowed(raw: unknown, nodes: number): Followed | undefined {
  if (typeof raw !== 'object' || raw === null) return undefined
  const { member, stamp, next } = raw as Partial<Record<keyof Followed, unknown>>
  if (!isWholeBelow(member, nodes) || typeof stamp !== 'number' || !Number.isSafeInteger(stamp))
    return undefined
  return { member, stamp, ...(next === true ? { next } : {}) }
}

/** Validates a call step, without checking that the call has that many. */
export function readCallStep(raw: unknown): CallStep | undefined {
  if (typeof raw !== 'object' || raw === null) return undefined
  const { position, step } = raw as Partial<Record<keyof CallStep, unknown>>
  const isPosition = typeof position === 'number' && position >= 0 && position < Number.MAX_SAFE_INTEGER
  return isPosition && isWholeBelow(step, Number.MAX_SAFE_INTEGER) ? { position, step } : undefined
}

/** Validates the form of a view's name. Only the page knows which views exist. */
export function readView(raw: unknown): string | undefined {
  return typeof raw === 'string' && /^[a-z-]{1,20}$/.test(raw) ? raw : undefined
}

/** More than the page has parts. The page ignores names that it does not know. */
const MAX_HIDDEN_NAMES = 32

/** Validates a list of hidden items and removes duplicates. */
export function readHiddenNames(raw: unknown): readonly string[] | undefined {
  if (!Array.isArray(raw) || raw.length > MAX_HIDDEN_NAMES) return undefined
  return [...new Set(raw.filter((name) => typeof name === 'string' && /^[a-z][a-z -]{0,39}$/.test(name)))]
}

/** A caption is a line or two. */
const MAX_CAPTION_LENGTH = 200

/** Trims and truncates a presenter's caption. */
export function readCaption(raw: unknown): string | undefined {
  return typeof raw === 'string' && raw.trim() !== '' ? raw.trim().slice(0, MAX_CAPTION_LENGTH) : undefined
}

/** Validates the form of a language code. Only the page knows which are supported. */
export function readLanguage(raw: unknown): string | undefined {
  return typeof raw === 'string' && /^[a-z]{2}$/.test(raw) ? raw : undefined
}

export function readSwitch(raw: unknown): boolean | undefined {
  return typeof raw === 'boolean' ? raw : undefined
}

/** What a presentation clicker's two keys step by. */
export const CLICKER_STEPS = ['round', 'event'] as const
export type ClickerStep = (typeof CLICKER_STEPS)[number]

export function readClickerStep(raw: unknown): ClickerStep | undefined {
  return CLICKER_STEPS.find((step) => step === raw)
}

/**
 * Accepts a comparison in the current or the original link format. `readComparison` validates it when it is
 * used.
 */
export function readTwin(raw: unknown): object | undefined {
  const { changes, name } = (raw ?? {}) as Readonly<Record<string, unknown>>
  return changes || name ? (raw as object) : undefined
}

export function readTick(raw: unknown): number | undefined {
  return isWholeBelow(raw, Number.MAX_SAFE_INTEGER) ? raw : undefined
}

function isWholeBelow(value: unknown, bound: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < bound
}
