/**
 * A protocol's timing assumptions hold for its defaults and presets; settings that break them get a warning.
 */
import { describe, expect, test } from 'vitest'
import { parametersOf } from '../../src/sim/core/parameters/cluster-parameters.ts'
import { type Params, readParams } from '../../src/sim/core/parameters/parameter.ts'
import type { Declaration } from '../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { IS_FULL } from '../support/cases.ts'
import { hear, play, scenarioOf } from '../support/play.ts'

const HEALTH = 1

/** Returns the message code of the assumption that the settings break, or null. */
function brokenBy(declaration: Declaration, given: Params): string | null {
  const read = readParams(parametersOf(declaration), given)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  return declaration.checkTiming?.(read.value)?.code ?? null
}

/** The step between tested period lengths; larger in `npm test`. */
const STEP_MS = IS_FULL ? 10 : 330

const namedSwim = DECLARATIONS.find(({ name }) => name === 'swim') as Declaration

describe('the timing assumption', () => {
  test.each(DECLARATIONS.map((declaration) => [declaration.name, declaration] as const))(
    'holds for %s by default, with each choice, and in each preset',
    (_name, declaration) => {
      const choices = parametersOf(declaration).flatMap((parameter): Params[] => {
        if (parameter.kind === 'choice') return parameter.choices.map((one) => ({ [parameter.name]: one }))
        return parameter.kind === 'switch' ? [{ [parameter.name]: true }, { [parameter.name]: false }] : []
      })
      const presets = (declaration.presets ?? []).map(({ params }) => params)
      for (const given of [{}, ...choices, ...presets])
        expect(brokenBy(declaration, given), JSON.stringify(given)).toBe(null)
    },
  )

  test('holds for SWIM with any period length', () => {
    for (const dialect of ['paper', 'memberlist', 'serf'])
      for (const awareness of [true, false])
        for (let roundMs = 10; roundMs <= 60_000; roundMs += STEP_MS)
          expect(brokenBy(namedSwim, { dialect, awareness, roundMs }), `${dialect} ${roundMs}`).toBe(null)
  })

  test.each([
    ['timestamps', { tFailMs: 300 }, 'silence-too-short'],
    ['swim', { latencyMaxTicks: 6 }, 'answer-too-late'],
    ['swim', { awareness: true, probeTimeoutMs: 500 }, 'help-too-late'],
    ['phi', { form: 'cassandra', roundMs: 5000 }, 'intervals-too-long'],
  ] as const)('gives a warning when %s %j breaks it', (name, given, code) => {
    const declaration = DECLARATIONS.find((one) => one.name === name) as Declaration
    expect(brokenBy(declaration, given)).toBe(code)
  })
})

test('SWIM without indirect probes needs no time for them', () => {
  const tight = { latencyMaxTicks: 3, awareness: false }
  expect(brokenBy(namedSwim, tight)).toBe('help-too-late')
  expect(brokenBy(namedSwim, { ...tight, indirectChecks: 0 })).toBeNull()
})

test('with memberlist’s defaults nacks come too late, so a death worsens the health of others', () => {
  const actions = [{ at: 400, kind: 'kill', node: 3 }]
  const worst = [{ probeTimeoutMs: 400 }, {}].map((params) => {
    const given = { dialect: 'memberlist', ...params }
    let health = 0
    hear(play(scenarioOf({ protocol: 'swim', nodes: 8, params: given, actions }), 40), {
      note(_tick, _observer, _subject, note, value) {
        if (note === HEALTH) health = Math.max(health, value)
      },
    })
    return health
  })
  expect(worst[0]).toBe(0)
  expect(worst[1]).toBeGreaterThan(0)
})
