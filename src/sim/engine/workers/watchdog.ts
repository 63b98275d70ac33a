/**
 * Detects unresponsive workers, since a port has no close event and a hung worker raises none. This is the
 * engine's only use of real time, and it never affects a healthy run.
 */

export interface Watchdog {
  /** Restarts the timeout. It is called for every response, so it sets a timer only if none is running. */
  feed(): void
  stop(): void
}

/** A script may send a million messages in one window, and a slow device must not pass for a crash. */
export const SCRIPT_TIMEOUT_MS = 120_000

/** After the machine sleeps, timers are overdue. The grace period lets queued messages arrive first. */
const GRACE_MS = 1000

/**
 * Calls `onTimeout` if, after a `feed`, neither `feed` nor `stop` is called for one to two times `timeoutMs`.
 */
export function createWatchdog(timeoutMs: number, onTimeout: () => void): Watchdog {
  // biome-ignore lint/style/noRestrictedGlobals: only real time shows that a worker hangs.
  let timer: ReturnType<typeof setTimeout> | undefined
  let fed = false
  const checkAfter = (waitMs: number, warned: boolean): void => {
    // biome-ignore lint/style/noRestrictedGlobals: only real time shows that a worker hangs.
    timer = setTimeout(() => check(warned), waitMs)
  }
  const check = (warned: boolean): void => {
    timer = undefined
    if (!fed && warned) {
      onTimeout()
      return
    }
    checkAfter(fed ? timeoutMs : GRACE_MS, !fed)
    fed = false
  }
  return {
    feed() {
      fed = true
      if (timer === undefined) checkAfter(timeoutMs, false)
    },
    stop() {
      clearTimeout(timer)
      timer = undefined
    },
  }
}

const BEAT_MS = 5000

/** Sends a heartbeat now and periodically, for a watchdog in another thread. */
export function startHeartbeat(send: () => void): void {
  send()
  // biome-ignore lint/style/noRestrictedGlobals: only real time shows that a worker hangs.
  setTimeout(() => startHeartbeat(send), BEAT_MS)
}
