/** Repeats each stated result as a student would: picks the protocol, and types the stated text into the settings form. */
import { describe, expect, test } from 'vitest'
import {
  draftParameters,
  draftParams,
  draftToScenario,
  settingsDraftOf,
} from '../../src/app/playground/settings/settings-draft.ts'
import { changesFromOpening } from '../../src/app/stated-settings.ts'
import { describeConditions } from '../../src/features/experiments/page/axis-labels.ts'
import { QUESTIONS } from '../../src/features/experiments/page/questions.ts'
import { en } from '../../src/locales/en.ts'
import { choiceLabel } from '../../src/locales/label.ts'
import { zh } from '../../src/locales/zh.ts'
import { isTickDuration, nearestTick } from '../../src/model/rounds-input.ts'
import { defaultScenario } from '../../src/session/default-scenario.ts'
import { OPENING } from '../../src/session/opening.ts'
import { LOCAL_REGISTRY as registry } from '../../src/sim/engine/registry.ts'
import { openLocalRun } from '../support/open-run.ts'
import { pickProtocol } from '../support/pick-protocol.ts'
import { scenarioOf } from '../support/play.ts'
import { planOf } from '../support/sweep.ts'

const CLUSTER = ['nodes', 'seed', 'loss']
const openings = new Map()

async function openingOf(protocol) {
  if (!openings.has(protocol)) {
    const run = openLocalRun(defaultScenario(registry, OPENING.nodes))
    await pickProtocol(run, protocol)
    openings.set(protocol, run.store.get().scenario)
  }
  return openings.get(protocol)
}

const ascii = (text) =>
  text.replaceAll('（', ' (').replaceAll('）', ')').replaceAll('：', ': ').replace(/\s+/g, ' ')

/** Splits a line into labels and values. Of what is stated for one protocol, only `protocol`'s is kept. */
function factsOf(line, protocol, t) {
  const own = t.protocolNames[protocol]
  return ascii(line)
    .replace(/ · ([^·:(]+) \(([^()]+: [^()]+)\)/g, (_, scope, facts) => (scope === own ? ` · ${facts}` : ''))
    .replaceAll(` (${own}):`, ':')
    .replaceAll(' (%):', ':')
    .split(' · ')
    .map((fact) => fact.split(': '))
}

function typedValue(field, text, draft, t) {
  // SWIM's slider, whose time follows from other settings, has the same label as a switch.
  if (field.kind === 'switch')
    return { [t.settings.on]: true, [t.settings.off]: false }[text] ?? draft.own[field.name]
  if (field.kind === 'choice')
    return field.choices.find((one) => ascii(choiceLabel(t.choices, field.name, one)) === text)
  const number = Number.parseFloat(text.replaceAll(',', ''))
  if (isTickDuration(field)) return String(nearestTick(number, draftParams(draft).ticksPerRound))
  return String(field.unit === 'ms' ? number * 1000 : number)
}

/** Knows only the line, and the values on a chart's axes. */
async function rebuild(line, { protocol: onAxis, ...axes }, t) {
  const facts = factsOf(line, onAxis, t)
  const named = new Map(facts).get(t.settings.protocol)
  const opening = await openingOf(
    onAxis ?? registry.protocols.find(({ name }) => ascii(t.protocolNames[name]) === named).name,
  )
  const draft = settingsDraftOf(opening)
  const set = (name, value) => Object.assign(CLUSTER.includes(name) ? draft : draft.own, { [name]: value })
  const fields = [...CLUSTER.map((name) => ({ name })), ...draftParameters(draft)]
  for (const [label, text] of facts) {
    const field = fields.find(
      ({ name }) =>
        ascii(t.parameters[name].label) === label ||
        (name === 'tFailMs' && label === t.controls.sliders.tFailMs),
    )
    if (field) set(field.name, typedValue(field, text, draft, t))
  }
  for (const [name, value] of Object.entries(axes)) set(name, String(value))
  return scenarioOf(draftToScenario(draft, { ...opening, actions: [] }))
}

describe.each([en, zh])('in $language, the playground’s opening settings and the stated ones give', (t) => {
  test.each(QUESTIONS)('every scenario of the experiment $name', async ({ text }) => {
    const plan = planOf(JSON.parse(text))
    const stated = describeConditions(plan, registry, t)
    for (const { across, line, scenario } of plan.cells) {
      // The gallery's clusters are named after their protocols.
      const axes = {
        [plan.across.name]: across,
        ...(plan.lines && { [plan.lines.name === 'cluster' ? 'protocol' : plan.lines.name]: line }),
      }
      expect(await rebuild(stated, axes, t), stated).toEqual(scenario)
    }
  })
})

test('a setting that the playground has too, or that follows a stated one, is left out', () => {
  const changed = (scenario) =>
    changesFromOpening(scenario.protocol, registry)(scenario).map(({ name }) => name)
  expect(changed(defaultScenario(registry))).toEqual([])
  expect(changed(scenarioOf({ protocol: 'swim', nodes: 6 }))).toEqual(['roundMs'])
})

test('an experiment says which cells a setting belongs to, and leaves a preset’s settings to its name', () => {
  const stated = (name, values, params = {}) =>
    describeConditions(
      planOf({ measure: 'calm', scenario: { protocol: 'swim', params }, across: { name, values } }),
      registry,
      en,
    )
  const protocols = stated('protocol', ['swim', 'timestamps'], { indirectChecks: 0 })
  expect(protocols).toContain(` · SWIM (${en.parameters.indirectChecks.label}: 0)`)
  expect(protocols).toContain(' · Ticks per round: 20')
  expect(stated('preset', ['consul', 'nomad'])).not.toContain(en.parameters.dialect.label)
})
