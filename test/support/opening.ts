/** The digest of an embedded page's own run, of twelve nodes, after ten rounds. */
export const TWELVE_NODE_DIGEST = '2e17ea610a74e842'
