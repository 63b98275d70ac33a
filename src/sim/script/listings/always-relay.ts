import { TIMESTAMPS } from './timestamps.ts'

/** The timestamps listing with the original system's rule as it is written: every received list is passed on to all. */
export const ALWAYS_RELAY = TIMESTAMPS.replace(/^(function onMessage\(.*?)^\}/ms, '$1  UpdateMemberList()\n}')

/** With few nodes and slow messages, the storm takes several rounds to build up and can be watched. */
export const STORM_DEMONSTRATION = {
  nodes: 5,
  params: { latencyMinTicks: 6, latencyMaxTicks: 9 },
  code: { text: ALWAYS_RELAY },
}
