import * as fc from 'fast-check'
import { test } from 'vitest'
import { writeFragment } from '../../src/session/share/link.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { TIMEOUT_MS } from './cases.ts'
import { type Case, type CaseOptions, cases } from './scenarios.ts'

/** Checks an invariant over random scenarios. On failure, prints a link to the shrunk scenario. */
export function invariant(
  sentence: string,
  numRuns: number,
  options: CaseOptions,
  claim: (one: Case, rng: fc.GeneratorValue) => void | Promise<void>,
  timeoutMs = TIMEOUT_MS,
): void {
  test(
    sentence,
    async () => {
      const property = fc.property(cases(options), fc.gen(), async (one, rng) => {
        await claim(one, rng)
      })
      // The test's own timeout cannot stop a shrink that never yields to the event loop.
      const limit = fc.interruptAfterTimeLimit(timeoutMs, { failOnInterrupt: true })
      let shrunk: Case | undefined
      const keepShrunk = () => ({
        onAllRunsComplete({ counterexample }) {
          shrunk = counterexample?.[0]
        },
      })
      try {
        await fc.assert(property, { numRuns, plugins: [limit, keepShrunk] })
      } catch (cause) {
        const where = shrunk ? `\nOpen the page with ${linkTo(shrunk)}` : ''
        throw new Error(`${sentence}: not so.${where}`, { cause })
      }
    },
    timeoutMs,
  )
}

/** Returns the URL fragment that opens a case at its end. */
function linkTo({ scenario, rounds }: Case): string {
  const tick = rounds * scenario.params.ticksPerRound
  return writeFragment({ scenario, tick, viewState: {}, digest: null }, LOCAL_REGISTRY)
}

/** An assertion for hot loops, which is cheap when it holds. */
export function insist(holds: boolean, otherwise: () => string): void {
  if (!holds) throw new Error(otherwise())
}
