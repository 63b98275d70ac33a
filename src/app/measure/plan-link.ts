/** Links to an experiment's plan and to its single trials. */
import { dialogOf, fromBase64Url, PLAN_PREFIX, toBase64Url } from '../../run/share/link.ts'
import { pageUrl } from '../page-address.ts'

/** Returns the URL that runs a plan. */
export function planUrl(text: string): string {
  return new URL(PLAN_PREFIX + toBase64Url(text), pageUrl()).href
}

/** Returns the plan's JSON from the page's URL: empty if it is corrupt, null if there is none. */
export function planInUrl(): string | null {
  return dialogOf(location.hash) === 'measure'
    ? (fromBase64Url(location.hash.slice(PLAN_PREFIX.length)) ?? '')
    : null
}
