/** The protocol and fault examples in the recipes run as written. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { root } from '../scripts/project.mjs'
import type { Fault } from '../src/sim/core/actions/fault.ts'
import { LIVE, STALE } from '../src/sim/core/members/belief.ts'
import type { Protocol } from '../src/sim/core/protocol.ts'
import { readScenario } from '../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../src/sim/engine/registry.ts'
import { createLocalEngine } from '../src/sim/engine/traced/local-engine.ts'

/** The protocol is a whole file, whose imports are relative to its folder. */
const asProtocolFile = (code: string) => code.replaceAll("from '.", "from '../../src/sim/protocols/.")

/** The fault is an item of a list in an existing file. */
const asFaultFile = (code: string) => `
import { FOR_TICKS, fault, NODE_FIELD } from '../../src/sim/core/actions/fault.ts'
export const [mute] = [${code}]`

mkdirSync(join(root, '.cache'), { recursive: true })
const folder = mkdtempSync(join(root, '.cache/example-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Loads the example that declares a name from the README of a folder. */
async function load<Example>(recipe: string, name: string, wrap: (code: string) => string): Promise<Example> {
  const examples = [
    ...readFileSync(join(root, recipe, 'README.md'), 'utf8').matchAll(/```ts\n(.*?)```/gs),
  ].map(([, code = '']) => code)
  const path = join(folder, `${name}.ts`)
  writeFileSync(path, wrap(examples.find((code) => code.includes(`'${name}'`)) ?? ''))
  return import(path)
}

/** Returns the beliefs of nodes 0 and 1 about each other after 20 rounds, with a fault on node 1 after 10. */
function beliefsAfter(kind: string, protocol: Protocol<never>, faults: readonly Fault[]): readonly unknown[] {
  const registry = { ...LOCAL_REGISTRY, protocols: [protocol], faults }
  const raw = { protocol: protocol.name, nodes: 4, actions: [{ at: 100, kind, node: 1 }] }
  const read = readScenario(raw, registry)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  const engine = createLocalEngine({ scenario: read.value, registry })
  engine.run(200)
  return [engine.hosts[0]?.members().beliefs[1], engine.hosts[1]?.members().beliefs[0]]
}

test('the example protocol detects silence, and a muted node still receives', async () => {
  const { drums } = await load<{ drums: Protocol<never> }>('src/sim/protocols', 'drums', asProtocolFile)
  const { mute } = await load<{ mute: Fault }>('src/sim/faults', 'mute', asFaultFile)
  const faults = [...LOCAL_REGISTRY.faults, mute]
  expect(beliefsAfter('kill', drums, faults)).toEqual([STALE, undefined])
  expect(beliefsAfter('mute', drums, faults)).toEqual([STALE, LIVE])
  const registry = { ...LOCAL_REGISTRY, protocols: [drums] }
  const alone = readScenario({ protocol: drums.name, nodes: 1 }, registry)
  expect(
    alone.ok && createLocalEngine({ scenario: alone.value, registry }).run(20),
    'a node alone',
  ).toHaveLength(2)
})
