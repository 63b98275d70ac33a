/** The digest of the twelve-node opening run after ten rounds, as release 1b11b27e computes it. */
export const TWELVE_NODE_DIGEST = '2e17ea610a74e842'
