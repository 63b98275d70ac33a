/**
 * The watchdog is the one place of the fleet that knows real time, and it never changes a run that is well: a port
 * has no close event and a worker that hangs raises none, so somebody has to notice that nothing comes any more.
 */
export interface Watchdog {
  /** Something came, so the time starts anew. This is called for every answer, and sets a timer only after a rest. */
  feed(): void
  rest(): void
}

/** A machine that slept wakes with its timers overdue; so much later the messages in the queue have come in. */
const GRACE_MS = 1000

/** Calls `bite` when it was fed and then, for one to two times `patienceMs`, neither fed again nor sent to rest. */
export function createWatchdog(patienceMs: number, bite: () => void): Watchdog {
  let timer: ReturnType<typeof setTimeout> | undefined
  let fed = false
  const lookAfter = (waitMs: number, warned: boolean): void => {
    timer = setTimeout(() => look(warned), waitMs)
  }
  const look = (warned: boolean): void => {
    timer = undefined
    if (!fed && warned) {
      bite()
      return
    }
    lookAfter(fed ? patienceMs : GRACE_MS, !fed)
    fed = false
  }
  return {
    feed() {
      fed = true
      if (timer === undefined) lookAfter(patienceMs, false)
    },
    rest() {
      clearTimeout(timer)
      timer = undefined
    },
  }
}

const BEAT_MS = 5000

/** Says at once, and from now on, that somebody is there, for a watchdog in another thread. */
export function keepBeating(say: () => void): void {
  say()
  setTimeout(() => keepBeating(say), BEAT_MS)
}
