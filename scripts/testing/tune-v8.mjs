// Tests run a great deal of code briefly, so V8's optimising compiler can cost more CPU than it saves.
import { setFlagsFromString } from 'node:v8'

/** Makes the threads of this process optimise later and inline less, and collect garbage less often. */
export function tuneV8() {
  setFlagsFromString('--invocation-count-for-turbofan=20000')
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=100')
  setFlagsFromString('--max-semi-space-size=64')
}
