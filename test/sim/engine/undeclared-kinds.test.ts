import { expect, test } from 'vitest'
import { readScenarioFile } from '../../../src/formats/reader.ts'
import { jsonLines } from '../../../src/session/exports/json-lines.ts'
import { UNDECLARED } from '../../../src/sim/core/records/event.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../src/sim/engine/traced/local-engine.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { packBlock, unpackBlock } from '../../../src/sim/engine/workers/shard/packing.ts'
import { submission } from '../../features/lab/grading/submissions.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

function engineFor(text: string, messages: string[] = [], from = undefined) {
  const scenario = scenarioOf({ protocol: 'own', nodes: 3, code: { text, declares: { messages } } })
  return createLocalEngine({ scenario, registry: LOCAL_REGISTRY, from })
}

/** A node crashes if a kind changes on the way. */
const sending = (kind: string) => `let memberList = {}
function onRound() { const kind = ${kind}; send((self + 1) % nodes, kind, kind, 1, self ? 'stream' : 'datagram') }
function onMessage(from, kind, body) { if (kind !== body) throw 'changed'; memberList[from] = 1 }`

test.each([
  ['assigned-kind', 'beat'],
  ['quoted-kind', 'beat'],
  ['numeric-kinds', '1'],
  ['logged-string', 'gossip'],
  ['nine-kinds', 'beat'],
])('%s runs, and sends only %s', (name, kind) => {
  const engine = engineFor(submission(name))
  expect(engine.run(30).at(-1)?.undeclaredKinds).toEqual([kind])
  expect(engine.crashes).toEqual([])
})

test.each([
  ['self', ['0', '1', '2']],
  ["''", ['']],
  ["'心跳 ' + 'ack'", ['心跳 ack']],
  ["'x'.repeat(99)", [`${'x'.repeat(30)}…`]],
  ['round()', [...Array.from({ length: 32 }, (_, index) => String(index + 1)), '…']],
])('the kind %s arrives as it was sent', (kind, names) => {
  const engine = engineFor(sending(kind))
  expect(engine.run(400).at(-1)?.undeclaredKinds).toEqual(names)
  expect(engine.crashes).toEqual([])
  expect(engine.hosts[1]?.members().stamps[0]).toBe(1)
})

test('kinds are numbered by their first use, after the declared ones and across a checkpoint', () => {
  const text = sending("round() < 3 ? 'early' : 'late'")
  const digestOf = (engine) => engine.run(60).at(-1).digest
  const expected = digestOf(engineFor(text, ['early', 'late']))
  const first = engineFor(text)
  first.run(30)
  expect(digestOf(engineFor(text, [], first.checkpoint()))).toEqual(expected)
  expect(digestOf(engineFor(text, ['early']))).toEqual(expected)
  expect(digestOf(engineFor(text, ['late']))).not.toEqual(expected)
})

test('a kind crosses from one worker to another', () => {
  const base = { from: 0, to: 1, seq: 0, bytes: 1, transport: 'datagram', sentTick: 0, dueTick: 3 }
  const messages = [
    { ...base, kind: UNDECLARED, undeclaredKind: 0, body: Float64Array.of(1) },
    { ...base, kind: 0, body: 'plain' },
    { ...base, kind: UNDECLARED, undeclaredKind: 'ack', body: { seq: 1 } },
  ]
  expect(unpackBlock(packBlock(0, messages, (length) => new Float64Array(length)))).toEqual(messages)
})

test('only a built-in receiver needs a kind that it knows', () => {
  const scenario = scenarioOf({ nodes: 3, code: { text: sending("'hello'"), members: '0-1' } })
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
  engine.run(1)
  expect(engine.crashes).toMatchObject([{ nodes: [1], message: expect.stringContaining('unknown-kind') }])
})

test('exported events name the kinds, and open again', async () => {
  const scenario = scenarioOf({ protocol: 'own', nodes: 3, code: { text: sending("'hello'"), declares: {} } })
  const run = openLocalRun(scenario, { startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY) })
  await run.player.step(1)
  const parts = await run.export(jsonLines)
  expect(JSON.parse(parts[0]).undeclaredKinds).toEqual(['hello'])
  expect(readScenarioFile(parts.join(''), LOCAL_REGISTRY).value).toMatchObject({ scenario, warnings: [] })
})
