/** Scripts that were written for a release keep working, whatever the language has gained since. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readStoredScenario } from '../../src/migrations/scenarios.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { slowTest } from '../support/cases.ts'
import { protocolListingOf } from '../support/listings.ts'

const RELEASED_REDIS = readFileSync(join(import.meta.dirname, 'redis-listing-ef7b05c8.txt'), 'utf8')

function outcomeOf(written: object, rounds: number, rules?: number) {
  const read = readStoredScenario(written, LOCAL_REGISTRY, rules)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  const engine = createLocalEngine({ scenario: read.value, registry: LOCAL_REGISTRY })
  const digest = engine.run(rounds * read.value.params.ticksPerRound).at(-1)?.digest
  return { digest, crashes: engine.crashes }
}

test.each([
  ['timestamps', ['onWrite', 'neighbours', 'topology']],
  ['ring', ['watchers', 'repair']],
  ['swim', ['tcpPackets', 'rejoinMs', 'reconnectAll', 'leftTimeoutMs']],
  ['phi', ['seedGossip', 'digestExchange', 'rememberRemoved']],
  ['redis', ['redisVersion']],
])('a script for %s can use %j for its own functions and variables', (protocol, names) => {
  const head = 'let memberList = perMember(0), beliefs = perMember(LIVE)\n'
  const run = (text: string) => outcomeOf({ protocol, nodes: 2, code: { text: head + text } }, 2)
  const expected = run('function onRound() { memberList[self] = 6 }')
  expect(expected.crashes).toEqual([])
  for (const name of names) {
    expect(
      run(`function ${name}(a, b, c) { return a + b + c }
        function onRound() { memberList[self] = ${name}(1, 2, 3) }`),
    ).toEqual(expected)
    expect(run(`let ${name} = 6\nfunction onRound() { memberList[self] = ${name} }`)).toEqual(expected)
  }
})

test('onWrite is a handler of at most two arguments where there are keys', () => {
  const text = protocolListingOf('anti-entropy')?.text.replace(
    'onWrite(key, value)',
    'onWrite(key, value, c)',
  )
  const { crashes } = outcomeOf({ protocol: 'anti-entropy', nodes: 2, code: { text } }, 1)
  expect(crashes[0]?.message).toMatch(/arguments.*"most":2/)
})

const redis = {
  protocol: 'redis',
  nodes: 4,
  params: { nodeTimeoutMs: 2000 },
  actions: [
    { at: 50, kind: 'kill', node: 3 },
    { at: 120, kind: 'remove', node: 3, by: 1 },
  ],
}

slowTest('the released Redis listing gives the result of the protocol under the edition of its link', () => {
  expect(outcomeOf({ ...redis, code: { text: RELEASED_REDIS } }, 20, 5)).toEqual(outcomeOf(redis, 20, 5))
})

slowTest.each(['', '0'])(
  'the released Redis listing runs in a file without an edition, on nodes "%s"',
  (members) => {
    expect(outcomeOf({ ...redis, code: { text: RELEASED_REDIS, members } }, 20).crashes).toEqual([])
  },
)
