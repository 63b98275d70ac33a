/**
 * Links and files omit default values, so a parameter can never change for the edition that published it.
 * Parameters can only be added.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { FAULTS } from '../../src/sim/faults/registry.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { declaredOf, declaredOfFault } from '../support/declared.ts'

const published = JSON.parse(readFileSync(join(import.meta.dirname, 'declarations.json'), 'utf8')) as {
  readonly protocols: Readonly<Record<string, object>>
  readonly faults: Readonly<Record<string, object>>
}

const PUBLISHED_EDITION = 4

/** Returns the current declaration without the choices and parameters added since publication. */
function asFarAsThen(now: object | undefined, then: object): unknown {
  const known = new Set(JSON.stringify(then).match(/"[^"]*"/g))
  // A range may grow, and `seeds` has.
  const narrowed = JSON.stringify(now).replace('"seeds":["count",1,', '"seeds":["count",2,')
  return JSON.parse(narrowed, (_key, value) =>
    Array.isArray(value)
      ? value.filter((item) => typeof item !== 'string' || known.has(JSON.stringify(item)))
      : value,
  )
}

test.each(Object.entries(published.protocols))('%s keeps its published parameters', (name, then) => {
  const now = DECLARATIONS.find((declaration) => declaration.name === name)
  expect(asFarAsThen(now && declaredOf(now, PUBLISHED_EDITION), then)).toMatchObject(then)
})

test.each(Object.entries(published.faults))('%s keeps its published fields', (kind, then) => {
  const now = FAULTS.find((fault) => fault.kind === kind)
  expect(now && declaredOfFault(now)).toMatchObject(then)
})
