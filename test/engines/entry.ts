/** The bundle that other JavaScript engines run: the single-thread engine and our logarithms. */
import { digestHex } from '../../src/sim/core/records/digest.ts'
import { readScenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { logarithmDigest } from './logarithms.ts'

/** The digest of a scenario after some rounds. */
function digestOf(scenario: string, rounds: number): string {
  const read = readScenario(JSON.parse(scenario), LOCAL_REGISTRY)
  if (!read.ok) return read.error.code
  const engine = createLocalEngine({ scenario: read.value, registry: LOCAL_REGISTRY })
  const chunks = engine.run(rounds * read.value.params.ticksPerRound)
  const last = chunks[chunks.length - 1]
  return last ? digestHex(last.digest) : ''
}

/** The engine has no host APIs, so this polyfills cloning for plain data. */
function structuredClone(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(structuredClone)
  if (ArrayBuffer.isView(value)) return (value as Uint8Array).slice()
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, structuredClone(part)]))
}

Object.assign(globalThis, { digestOf, logarithmDigest, structuredClone })
