import { readdirSync, readFileSync } from 'node:fs'
import { Ajv } from 'ajv'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { inProject } from '../../scripts/project.mjs'
import { SCHEMAS } from '../../src/formats/schemas.ts'
import { CASES } from '../support/cases.ts'
import { cli } from '../support/cli.ts'
import { read, sampleJson } from '../support/files.ts'
import { cases } from '../support/scenarios.ts'

// Optimising the validators takes far longer than running them.
const ajv = new Ajv({ strict: true, strictRequired: false, inlineRefs: false, code: { optimize: false } })
const json = (path: string) => JSON.parse(readFileSync(inProject(path), 'utf8'))
const release = json('test/published/release-03e52e71.json')
const errorsOf = (kind: keyof typeof SCHEMAS, value: unknown) =>
  ajv.validate(SCHEMAS[kind], value) ? [] : ajv.errors

test('the samples and the plans in the docs are valid, also with $schema', () => {
  const files = {
    scenario: [
      ...['s-plain', 's-5s', 's-n3', 's-verstr', 's-small-loss'].map(sampleJson),
      release.scenario,
      {},
      { preset: 'consul', params: { tcpPing: false } },
    ],
    plan: [
      sampleJson('x-plan'),
      release.plan,
      { ...release.plan, lines: { name: 'loss', values: [0.07, 0.29, '0.5%'] } },
      ...readdirSync(inProject('docs/plans')).map((name) => json(`docs/plans/${name}`)),
    ],
    lesson: [sampleJson('l-plain'), sampleJson('l-playlist'), release.lesson],
  }
  for (const kind of ['scenario', 'plan', 'lesson'] as const)
    for (const file of files[kind]) expect(errorsOf(kind, { $schema: `${kind}.json`, ...file })).toEqual([])
})

test('every valid scenario is valid for the schema', async () => {
  await fc.assert(
    fc.property(cases(), ({ scenario }) => void expect(errorsOf('scenario', scenario)).toEqual([])),
    { numRuns: CASES.plain },
  )
})

const [question] = release.lesson.questions

test.each([
  ['scenario', { nodse: 3 }],
  ['scenario', { nodes: 0 }],
  ['scenario', { preset: 'etcd' }],
  ['scenario', { protocol: 'raft' }],
  ['scenario', { params: { fanout: 65 } }],
  ['scenario', { params: { suspicionMult: 3 } }],
  ['scenario', { protocol: 'swim', params: { dialect: 'go' } }],
  ['scenario', { actions: [{ at: 1, kind: 'kill' }] }],
  ['scenario', { actions: [{ at: 1, kind: 'kill', node: 1, percent: 5 }] }],
  ['scenario', { actions: [{ at: 1, kind: 'garble', percent: 0.5 }] }],
  ['plan', { measure: 'noticing' }],
  ['plan', { ...release.plan, scenario: { seed: 'seven' } }],
  ['plan', { ...release.plan, lines: { name: 'protocol', values: ['raft'] } }],
  ['lesson', { title: 'a', questions: [] }],
  ['lesson', { title: 'a', questions: [{ ...question, view: 'pie' }] }],
  ['lesson', { title: 'a', questions: [{ ...question, form: { kind: 'choice', right: 0 } }] }],
] as const)('the %s %j is invalid for the schema and for the reader', (kind, value) => {
  expect(errorsOf(kind, value)).not.toEqual([])
  expect(read(value).ok).toBe(false)
})

test('the command prints them', async () => {
  expect(JSON.parse((await cli('schema plan')).stdout)).toEqual(SCHEMAS.plan)
})
