/** A plan as a link: whoever opens it measures the same, and finds the same. */
import { dialogOf, fromBase64Url, PLAN_PREFIX, toBase64Url } from '../../run/share/link.ts'
import { pageAddress } from '../page-address.ts'

/** The address that measures a plan. */
export function planAddress(text: string): string {
  return new URL(PLAN_PREFIX + toBase64Url(text), pageAddress()).href
}

/** The text of the plan in the page's address, or nothing when that is broken; null when there is none. */
export function planInAddress(): string | null {
  return dialogOf(location.hash) === 'measure'
    ? (fromBase64Url(location.hash.slice(PLAN_PREFIX.length)) ?? '')
    : null
}
