/** Keeps Chromium from using the network or showing a prompt during a test or a benchmark. */
export const QUIET_ARGS = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]

/**
 * For tests, whose pages live for seconds. V8 optimises only the hottest code, and does not parse a script while it
 * downloads, which it would do even if it had compiled that script before.
 */
export const SHORT_VISIT_ARGS = [
  ...QUIET_ARGS,
  '--js-flags=--no-script-streaming --invocation-count-for-maglev=4000 --invocation-count-for-turbofan=20000',
]
