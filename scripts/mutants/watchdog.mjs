// A thread beside the tests that ends their process when they do not end by themselves. It goes by the time that they
// compute, which is the same on a busy machine.
import { isMainThread, Worker, workerData } from 'node:worker_threads'

const LIMIT = 0
const START = 1
/** For how long the process has waited for something, which it does not while it waits for its turn on a busy machine. */
const WAITED = 2
const CHECK_MS = 100
/** Who waits so much longer than it computes, waits for what never comes, however often it looks. */
const MOST_WAITED_MS = 5000
const WAITING_SHARE = 5
/** Who computes so long when nothing is asked of it, is in a loop that a test left behind. */
const MOST_AT_REST_MS = 3000

const cpuMs = () => {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** @param {Int32Array} state */
const watch = (state) => {
  let start = 0
  let computedThen = 0
  let waitedThen = 0
  setInterval(() => {
    const [limitMs = 0, now = 0, waited = 0] = state
    if (now !== start) {
      start = now
      computedThen = cpuMs()
      waitedThen = waited
    }
    const computedMs = cpuMs() - computedThen
    const hangs = limitMs > 0 && waited - waitedThen > MOST_WAITED_MS + WAITING_SHARE * computedMs
    if (hangs || computedMs > (limitMs || MOST_AT_REST_MS)) process.kill(process.pid, 'SIGKILL')
  }, CHECK_MS)
}

if (!isMainThread) watch(workerData)

/** Tests may put another in its place. */
const clock = performance

/** Starts the thread. */
export const createWatchdog = () => {
  const state = new Int32Array(new SharedArrayBuffer(12))
  new Worker(new URL(import.meta.url), { workerData: state }).unref()
  const countWaiting = () => {
    state[WAITED] = clock.eventLoopUtilization().idle
  }
  setInterval(countWaiting, CHECK_MS).unref()
  return {
    /** From now on the process may compute so long. */
    allow: (/** @type {number} */ ms) => {
      state[LIMIT] = Math.ceil(ms)
      Atomics.add(state, START, 1)
    },
    /** Nothing is awaited until more is allowed. */
    rest: () => {
      state[LIMIT] = 0
      Atomics.add(state, START, 1)
    },
  }
}

/** How long this process has computed, in all. */
export { cpuMs }
