/**
 * A tab that runs out of memory loses the user's branches, and a worker cannot measure its memory. So the page stops
 * every script on an estimate. That may stop a finite run of release 1.3.0, for which the guard can be switched off.
 */
export const memoryGuard = { isOn: true }
