import { describe, expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { unpackDiagnostic } from '../../src/sim/core/user-code/diagnostic.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { inChinese } from '../support/diagnostics.ts'
import { HOSTILE_SCRIPTS } from '../support/hostile-scripts.ts'
import { scenarioOf } from '../support/play.ts'

/** A cluster in which one node runs a script. */
function runWith(text: string) {
  const scenario = scenarioOf({ nodes: 4, code: { text, members: '2' } })
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
  const chunks = engine.run(200)
  return { engine, chunks }
}

describe('a malicious script', () => {
  test.each(HOSTILE_SCRIPTS.map((text) => [text.slice(-60), text] as const))('%j', (_, text) => {
    const { engine, chunks } = runWith(text)
    const [crash] = engine.crashes
    const diagnostic = unpackDiagnostic(crash?.message ?? '')
    expect(diagnostic).not.toBeNull()
    if (diagnostic === null) return
    for (const format of [en.code.diagnostic, inChinese])
      expect(format(diagnostic).replaceAll(/`[^`]*`/g, '')).not.toMatch(/undefined|NaN/)
    expect(engine.crashes).toHaveLength(1)
    expect(crash).toMatchObject({ nodes: [2], tick: 0 })
    expect(engine.hosts.map((host) => host !== null)).toEqual([true, true, false, true])
    expect(chunks).toHaveLength(20)
  })
})

test('a protocol node that receives nonsense from a script also crashes with a diagnostic', () => {
  const nonsense = `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)
function onRound() { for (const id of range(nodes)) if (id !== self) send(id, 'ping', null) }`
  const scenario = scenarioOf({ protocol: 'redis', nodes: 4, code: { text: nonsense, members: '2' } })
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
  engine.run(200)
  const ends = engine.crashes.map(({ nodes, message }) => `${nodes} ${unpackDiagnostic(message)?.code}`)
  expect(ends.sort()).toEqual(['0 no-sense', '1 no-sense', '3 no-sense'])
})
