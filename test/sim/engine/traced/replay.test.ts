import { expect, test } from 'vitest'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import { replayFinalStates } from '../../../../src/sim/engine/traced/replay.ts'
import { endTick, scenarioOf } from '../../../support/play.ts'

const registry = LOCAL_REGISTRY
const CRASH = 333

test('the final state of a crashed process is replayed from the scenario with the crash', () => {
  const scenario = scenarioOf({ nodes: 6, actions: [{ at: CRASH, kind: 'crash', node: 2 }] })
  const engine = createLocalEngine({ scenario, registry })
  engine.run(endTick(scenario, 20))
  const checkpoint = engine.checkpoint()
  expect(checkpoint.memories).toEqual(Array(6).fill(null))
  engine.run(endTick(scenario, 60))
  const left = engine.memories[2]
  expect(left).toMatchObject({ wakeTick: 340 })
  for (const from of [undefined, checkpoint])
    expect(replayFinalStates(scenario, registry, from, CRASH + 1)[2]).toEqual(left)
  expect(engine.checkpoint().memories[2]).toEqual(left)
})
