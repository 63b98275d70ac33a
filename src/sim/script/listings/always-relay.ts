import { TIMESTAMPS } from './timestamps.ts'

/** The timestamps listing with the original system's rule as it is written: every received list is passed on to all. */
export const ALWAYS_RELAY = TIMESTAMPS.replace(/^(function onMessage\(.*?)^\}/ms, '$1  UpdateMemberList()\n}')
