/** The fuzzer passes the listings of anti-entropy, push-sum and peer sampling, and catches a bug planted in one line of them. */
import { expect, test } from 'vitest'
import { checkFuzzCase } from '../../src/analysis/fuzz/fuzz-case.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { DATA_INVARIANTS } from '../../src/sim/invariants/data.ts'
import { PARTIAL_VIEW_INVARIANTS } from '../../src/sim/invariants/partial-views.ts'
import { INVARIANTS } from '../../src/sim/invariants/registry.ts'
import { share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { drawListingCase, protocolListingOf } from '../support/listings.ts'

/** Returns the first invariant that one of the cases violates with the line replaced, if any. */
function firstViolation(
  protocol: string,
  cases: number,
  invariants = INVARIANTS,
  line = '',
  planted = '',
): string | undefined {
  const listing = protocolListingOf(protocol)
  expect(listing.text).toContain(line)
  const code = { text: listing.text.replace(line, planted), members: '' }
  for (let number = 0; number < cases; number++) {
    const { scenario, rounds } = drawListingCase(listing, 3, number)
    const { violation } = checkFuzzCase(
      { scenario: { ...scenario, code }, rounds },
      LOCAL_REGISTRY,
      invariants,
    )
    if (violation) return `${violation.invariant}: ${violation.message}, in case ${number}`
  }
}

test.each(['anti-entropy', 'push-sum', 'peer-sampling'])(
  '%s violates nothing',
  (protocol) => expect(firstViolation(protocol, share(200))).toBeUndefined(),
  TIMEOUT_MS,
)

const OWN_INVARIANTS = [...DATA_INVARIANTS, ...PARTIAL_VIEW_INVARIANTS]

const BUGS = [
  ['partial', 'peer-sampling', 'if (entry.member === self) return', ''],
  ['partial', 'peer-sampling', 'view.length - viewSize)', 'view.length - viewSize - 1)'],
  ['newest', 'anti-entropy', 'theirVersion > versions[key]', 'theirVersion > ABSENT'],
  ['newest', 'anti-entropy', 'now() - tombstoneMs', 'now()'],
  ['written', 'anti-entropy', 'values[key] = body[key]', 'values[key] = body[key] + 1'],
  ['conserved', 'push-sum', 'weight += share[1]', ''],
  ['conserved', 'push-sum', 'sum = sum / 2', ''],
  ['conserved', 'push-sum', '[sum, weight]', '[sum / 2, weight / 2]'],
  ['bounded', 'push-sum', 'weight += share[1]', 'weight += share[1] / 2'],
]

test('every invariant about data has a planted bug', () => {
  expect(new Set(BUGS.map(([invariant]) => invariant))).toEqual(
    new Set(OWN_INVARIANTS.map(({ name }) => name)),
  )
})

slowTest.each(BUGS)('%s fails in %s if `%s` becomes `%s`', (invariant, protocol, line, planted) => {
  const only = OWN_INVARIANTS.filter(({ name }) => name === invariant)
  expect(firstViolation(protocol, 60, only, line, planted)).toMatch(new RegExp(`^${invariant}:`))
})
