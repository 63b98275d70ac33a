/** However a valid file is written, it gives the same result. However a file is damaged, the reader returns. */

import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { inProject } from '../../scripts/project.mjs'
import { describeError } from '../../src/formats/describe-error.ts'
import { simulate } from '../../src/index.ts'
import { zh } from '../../src/locales/zh.ts'
import { createRng, type Rng } from '../../src/sim/core/math/rng.ts'
import type { Parameter } from '../../src/sim/core/parameters/parameter.ts'
import { CASES, share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { contentOf, read, sample, sampleJson, sentenceOf } from '../support/files.ts'
import { digestOf, play } from '../support/play.ts'
import {
  PARAMETERS,
  pick,
  respellKeys,
  respellName,
  respellNumber,
  respellScenario,
  respellValue,
  typeOut,
} from '../support/rewrite.ts'
import { cases } from '../support/scenarios.ts'

const rngs = fc.nat().map((seed) => createRng(seed, 0, 0, 'rewrite'))
const runs = { numRuns: CASES.plain }

test('a rewritten scenario has the same digest', { timeout: TIMEOUT_MS }, async () => {
  await fc.assert(
    fc.property(cases({ rounds: { min: 1, max: 8 } }), rngs, ({ scenario, rounds }, rng) => {
      const bytes = typeOut(rng, respellScenario(rng, scenario))
      expect(contentOf(bytes)).toMatchObject({ kind: 'scenario', scenario, warnings: [] })
      expect(simulate(bytes, { rounds }).digest).toBe(digestOf(play(scenario, rounds)))
    }),
    runs,
  )
})

test('a rewritten plan has the same digest', async () => {
  const axes = [
    { name: 'loss', values: [0, 5], unit: 'percent' },
    { name: 'roundMs', values: [250, 1500], unit: 'ms' },
    { name: 'nodes', values: [8, 1000], unit: 'count' },
  ]
  const stagger = PARAMETERS.find(({ name }) => name === 'stagger') as Parameter
  await fc.assert(
    fc.property(cases({ protocols: ['timestamps', 'heartbeats'] }), rngs, ({ scenario }, rng) => {
      const { name, values, unit } = pick(rng, ...axes)
      const [measure, trials] = [pick(rng, 'noticing', 'calm'), 1 + rng.below(5000)]
      const clean = contentOf({
        measure,
        scenario,
        across: { name, values },
        lines: { name: 'stagger', values: [true, false] },
        trials,
      })
      const written = respellKeys(rng, {
        measure: respellName(rng, measure),
        scenario: respellScenario(rng, scenario, name !== 'roundMs'),
        across: respellKeys(rng, {
          name: respellName(rng, name),
          values: values.map((value) => respellNumber(rng, value, unit)),
        }),
        lines: { name: 'Stagger', values: [true, false].map((value) => respellValue(rng, stagger, value)) },
        trials: respellNumber(rng, trials),
      })
      const plan = contentOf(typeOut(rng, written))
      if (clean.kind !== 'plan' || plan.kind !== 'plan') throw new Error('not read as a plan')
      expect(plan.plan.key).toBe(clean.plan.key)
      // This text is what the worker threads and the results file get.
      expect(contentOf(plan.text)).toEqual({ ...plan, written: expect.anything() })
    }),
    runs,
  )
})

test('a rewritten lesson asks the same about the same run', async () => {
  await fc.assert(
    fc.property(cases(), rngs, ({ scenario }, rng) => {
      const [node, asked] = [rng.below(scenario.nodes), rng.below(2000)]
      const [form, writtenForm] = pick<readonly [object, object]>(
        rng,
        [
          { kind: 'choice', answers: ['Ja', 'Größer'], right: 1 },
          { kind: 'Choice', answers: ['Ja', 'Größer'], right: pick(rng, '1', 'größer') },
        ],
        [
          { kind: 'nodes', right: node },
          { kind: 'NODES', right: `n${node}` },
        ],
        [
          { kind: 'number', minimum: 0, maximum: 5000, right: 7 },
          { kind: 'number', minimum: '0', maximum: '5,000', right: '7' },
        ],
        [
          { kind: 'order', events: ['a', 'b'], right: [1, 0] },
          { kind: 'Order', events: ['a', 'b'], right: ['b', 0] },
        ],
      )
      const texts = { question: 'Wer stirbt zuerst?', why: 'Größe // zählt, }' }
      const written = respellKeys(rng, {
        scenario: respellScenario(rng, scenario),
        asked: respellNumber(rng, asked, 'ticks', scenario.params),
        answered: respellKeys(rng, {
          news: respellName(rng, 'all-noticed'),
          node: respellNumber(rng, node, 'member'),
        }),
        view: respellName(rng, 'matrix'),
        form: respellKeys(rng, writtenForm),
        ...texts,
      })
      const question = {
        scenario,
        asked,
        answered: { news: 'all-noticed', node },
        view: 'matrix',
        form,
        ...texts,
      }
      expect(
        contentOf(typeOut(rng, respellKeys(rng, { version: '1', title: 'Tod', questions: [written] }))),
      ).toEqual({
        kind: 'lesson',
        lesson: {
          version: 1,
          rules: 8,
          title: 'Tod',
          questions: [{ ...question, scenario: expect.anything() }],
        },
        scenarios: [scenario],
        written: expect.anything(),
        warnings: [],
      })
    }),
    runs,
  )
})

const release = JSON.parse(readFileSync(inProject('test/published/release-03e52e71.json'), 'utf8'))
const CUSTOM = {
  protocol: 'own',
  code: { text: '', declares: { settings: [{ name: 'a', default: 1 }], messages: ['m'] } },
}
const PRESETS = {
  ...release.plan,
  scenario: { protocol: 'swim', params: {} },
  lines: { name: 'preset', values: ['lan'] },
}
const ORIGINALS: readonly object[] = [
  ...['s-plain', 'x-plan'].map(sampleJson),
  ...[
    release.lesson,
    release.plan,
    JSON.parse(release.savedRun.text),
    CUSTOM,
    PRESETS,
    { ...release.plan, scenario: CUSTOM },
  ],
]
const VALUES: readonly unknown[] = [
  null,
  -1,
  0.5,
  1e300,
  '',
  '5s',
  'n3',
  '__proto__',
  'x'.repeat(5000),
  true,
  [],
  [null],
  [[]],
  {},
  { toString: 1 },
]

/** Replaces, removes or renames one value at any depth. */
function mutateJson(rng: Rng, value: unknown): unknown {
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : []
  if (entries.length === 0 || rng.below(12) === 0) return pick<unknown>(rng, ...VALUES)
  const at = rng.below(entries.length)
  const [key, item] = entries[at] as [string, unknown]
  const renamed = pick(rng, '__proto__', 'constructor', '', key.slice(1))
  const changes: [string, unknown][][] = [
    [],
    [[renamed, item]],
    ...Array(6).fill([[key, mutateJson(rng, item)]]),
  ]
  entries.splice(at, 1, ...pick(rng, ...changes))
  return Array.isArray(value) ? entries.map(([, one]) => one) : Object.fromEntries(entries)
}

function mutateBytes(rng: Rng, bytes: Buffer): Buffer {
  const at = rng.below(bytes.length)
  const inserted = pick(
    rng,
    Buffer.of(),
    Buffer.of(rng.below(256)),
    Buffer.from(pick(rng, ...'{}[]",:/\\\n')),
  )
  return Buffer.concat([
    bytes.subarray(0, at),
    inserted,
    bytes.subarray(at + pick(rng, 0, 1, 9, bytes.length)),
  ])
}

slowTest('a damaged file opens or gets a whole sentence in each language', { timeout: TIMEOUT_MS }, () => {
  const rng = createRng(Number(process.env.TEST_SEED ?? 1), 0, 0, 'mutate')
  const codes = new Set<string>()
  for (let i = Math.max(1000, share(10_000)); i > 0; i--) {
    const original = pick(rng, ...ORIGINALS)
    const input = pick<() => string | Buffer>(
      rng,
      () => JSON.stringify(mutateJson(rng, original)),
      () => JSON.stringify(mutateJson(rng, mutateJson(rng, original))),
      () => mutateBytes(rng, typeOut(rng, original)),
      () =>
        mutateBytes(
          rng,
          pick(rng, sample('l-latin1'), Buffer.from(release.results), Buffer.from(release.csv)),
        ),
    )()
    const result = read(input)
    for (const error of result.ok ? result.value.warnings : [result.error]) {
      codes.add(error.code)
      for (const sentence of [sentenceOf(error), sentenceOf(error, zh), describeError(error)])
        expect(sentence, String(input)).toMatch(
          /^(?!.*(undefined|NaN|\[object|input is not valid)).{4,900}[.?。？]$/s,
        )
    }
  }
  expect(codes.size).toBeGreaterThan(20)
})
