/** Up to edition 8, a plan's protocol axis gave every protocol its defaults, even the cluster's own. */

const LAST_EDITION = 8

/** Whether a plan's axes apply in order, so that a protocol discards the settings before it. */
export function resetsProtocols(rules: number | undefined): boolean {
  return rules !== undefined && rules <= LAST_EDITION
}
