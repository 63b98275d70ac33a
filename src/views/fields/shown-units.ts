/** The page shows times in seconds and shares in percent. Scenarios store them as whole milliseconds and thousandths. */
import type { NumberSpec, NumberUnit } from '../../sim/core/input/number-text.ts'

const SHOWN: Partial<Record<NumberUnit, { readonly symbol: string; readonly size: number }>> = {
  ms: { symbol: 's', size: 1000 },
  ppt: { symbol: '%', size: 10 },
}

/** Makes a field show and read its number in the page's unit. Its value stays in the stored one. */
export function inShownUnit(spec: NumberSpec): NumberSpec {
  return { ...spec, bareUnit: SHOWN[spec.unit ?? 'count']?.symbol }
}

/** Returns how many stored units make one of those that a field shows. */
export function shownSize({ unit = 'count', bareUnit }: NumberSpec): number {
  return bareUnit === undefined ? 1 : (SHOWN[unit]?.size ?? 1)
}
