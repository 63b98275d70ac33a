/** Message loss that lasts for the whole run. It is an ordinary fault, but forms offer it as a setting. */
import { number } from '../parameters/parameter.ts'

export const LOSS = number('loss', { unit: 'percent', default: 0, minimum: 0, maximum: 100, decimals: 2 })

type Written = Readonly<Record<string, unknown>>

/** Returns the steady loss, in percent. */
export function steadyLoss({ actions }: { readonly actions: readonly Written[] }): number {
  return Number(actions.find(isSteady)?.percent ?? 0)
}

/**
 * Returns the actions with the steady loss replaced. They need not be validated or have defaults filled in.
 */
export function withLoss(actions: readonly unknown[], percent: unknown): readonly unknown[] {
  const others = actions.filter((action) => !isSteady((action ?? {}) as Written))
  return percent === 0 ? others : [{ at: 0, kind: LOSS.name, percent }, ...others]
}

export function isSteady({ at, kind, from = '', to = '', forTicks = 0 }: Written): boolean {
  return kind === LOSS.name && at === 0 && from === '' && to === '' && forTicks === 0
}
