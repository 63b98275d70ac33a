import { describe, expect, test } from 'vitest'
import { memberLists } from '../../../../src/session/exports/member-lists.ts'
import { LIVE } from '../../../../src/sim/core/members/belief.ts'
import { readScenario, withoutDefaults } from '../../../../src/sim/core/scenario.ts'
import { CUSTOM_PROTOCOL, scenarioDeclaration } from '../../../../src/sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import { hear } from '../../../support/play.ts'

const text = `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)
function start() {
  memberList[self] = now()
  beliefs[self] = LIVE
}
function onRound() {
  for (const id of pick(seeds, friends)) send(id, 'hello', [self])
}
function onMessage(from, kind, body) {
  memberList[from] = now()
  beliefs[from] = LIVE
}
`
const declares = { messages: ['hello'], settings: [{ name: 'friends', default: 2, minimum: 1, maximum: 5 }] }
const written = { protocol: CUSTOM_PROTOCOL, nodes: 4, code: { text, declares } }
const read = (raw: object) => readScenario({ ...written, ...raw }, LOCAL_REGISTRY)

describe('a custom protocol', () => {
  test('is declared by the scenario, with validated settings that have defaults', () => {
    const scenario = read({})
    if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
    expect(scenario.value.params).toMatchObject({ friends: 2, roundMs: 250 })
    expect(withoutDefaults(scenario.value, LOCAL_REGISTRY)).toMatchObject({
      protocol: CUSTOM_PROTOCOL,
      params: {},
    })
    expect(read({ params: { friends: 6 } })).toMatchObject({ ok: false, error: { code: 'out-of-range' } })
    expect(read({ params: { foes: 6 } })).toMatchObject({ ok: false, error: { code: 'unknown-parameter' } })
  })

  test.each([
    [undefined, 'timestamp_ms'],
    ['timestamp', 'timestamp_ms'],
    ['heartbeat', 'heartbeat'],
    ['number', 'number'],
  ])('with the stamp %s exports the column %s', (stamp, column) => {
    const scenario = read({ code: { text, declares: { stamp } } }).value
    const { head } = memberLists.open({ scenario, protocol: scenarioDeclaration(scenario, LOCAL_REGISTRY) })
    expect(head).toContain(`,${column},`)
  })

  test('runs its script on every node', () => {
    const scenario = read({})
    if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
    expect(scenarioDeclaration(scenario.value, LOCAL_REGISTRY).messageKinds).toMatchObject([
      { name: 'hello' },
    ])
    const engine = createLocalEngine({ scenario: scenario.value, registry: LOCAL_REGISTRY })
    const alive = new Set<string>()
    const judge = (_: number, observer: number, subject: number, __: number, to: number) =>
      to === LIVE && alive.add(`${observer} ${subject}`)
    hear(engine.run(200), { judge })
    expect(engine.crashes).toEqual([])
    expect(alive.size, 'all nodes know each other').toBe(16)
  })

  test.each([
    ['without a declaration', { code: { text } }, 'unknown-protocol'],
    ['with a declaration for a protocol of the page', { protocol: 'swim' }, 'unknown-protocol'],
    ['with a setting of the cluster’s', { settings: [{ name: 'roundMs' }] }, 'not-a-name'],
    ['with a name that means something to the engine', { settings: [{ name: '__proto__' }] }, 'not-a-name'],
    ['with two messages of one name', { messages: ['a', 'a'] }, 'not-a-name'],
    [
      'with a default beyond its bounds',
      { settings: [{ name: 'a', default: 9, maximum: 3 }] },
      'out-of-range',
    ],
    ['with more than is known', { else: 3 }, 'not-a-scenario'],
    ['with no lists', { settings: 3 }, 'not-a-scenario'],
  ])('is rejected with a message %s', (_, change, code) => {
    const isWhole = 'code' in change || 'protocol' in change
    const raw = isWhole ? change : { code: { text, declares: { ...declares, ...change } } }
    expect(read(raw)).toMatchObject({ ok: false, error: { code } })
  })
})
