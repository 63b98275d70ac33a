/**
 * Numbers allocated at a time. Allocating a single list costs several times as much as filling it, and a
 * larger pool would not stay in the CPU cache.
 */
const POOL_LENGTH = 2048

/**
 * Returns a function that copies lists into a shared pool. For one thread only: posting or cloning a copy
 * takes the whole pool along.
 */
export function createPooledCopier(): (list: Float64Array) => Float64Array {
  let pool = new Float64Array(0)
  let used = 0
  return (list) => {
    if (used + list.length > pool.length) {
      pool = new Float64Array(Math.max(POOL_LENGTH, list.length))
      used = 0
    }
    const copy = pool.subarray(used, used + list.length)
    used += list.length
    copy.set(list)
    return copy
  }
}
