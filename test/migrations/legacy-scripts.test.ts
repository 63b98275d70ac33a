/** A script that edition 8 stored keeps its dialect. The JSON file was written by 1.11.0 and must not be regenerated. */
import { expect, test } from 'vitest'
import { followNode } from '../../src/analysis/follow.ts'
import { answersName } from '../../src/features/course/page/contents/answered.ts'
import {
  customLessonFragment,
  readCustomLessonFragment,
} from '../../src/features/course/page/playlist/custom-lesson.ts'
import { sweepTable } from '../../src/features/experiments/sweep/table.ts'
import { loadSubmission } from '../../src/features/lab/cli/submission.ts'
import { simulate } from '../../src/index.ts'
import { comparisonScenario, NO_DIFFERENCE } from '../../src/session/comparison/comparison.ts'
import { parseRunFile, serializeRunFile } from '../../src/session/share/file.ts'
import { readFragment, writeFragment } from '../../src/session/share/link.ts'
import { saveDraft } from '../../src/session/storage/drafts.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { LOCAL_REGISTRY as registry } from '../../src/sim/engine/registry.ts'
import { followRun } from '../../src/sim/engine/traced/call-replay.ts'
import { createLocalRun } from '../../src/sim/engine/traced/local-run.ts'
import { draftCode, runDraft } from '../../src/views/code/editor/run-draft.ts'
import { contentOf, errorOf } from '../support/files.ts'
import { openLocalRun } from '../support/open-run.ts'
import STORED from './legacy-script-7e0d65e7.json'

// The script sends only if a variable without a value is null.
const { text } = STORED.scenario.code
const outcomeOf = (scenario) => {
  const { digest, messages } = simulate(scenario, { rounds: 3 })
  return { digest, messages }
}
const AS_STORED = { digest: STORED.digest, messages: STORED.messages }

const shared = readFragment(STORED.link, registry).value
const lessonAt = (address) => readCustomLessonFragment(address, registry).value
const playlistAgain = customLessonFragment(lessonAt(STORED.playlist).written)
const plan = { measure: 'calm', scenario: STORED.scenario, across: { name: 'loss', values: [0] } }
const inCurrentEdition = (run) => ({ ...run, rules: RULES_EDITION })

test.each(
  Object.entries({
    link: () => shared.scenario,
    'link that is shared again': () =>
      readFragment(writeFragment(inCurrentEdition(shared), registry), registry).value.scenario,
    'saved run': () => contentOf(STORED.file).scenario,
    'run that is saved again': () =>
      contentOf(serializeRunFile(inCurrentEdition(contentOf(STORED.file).run)).value).scenario,
    'tab’s snapshot': () => parseRunFile(JSON.stringify(STORED.file), registry).value.branches[0].scenario,
    'scenario that names edition 8': () => ({ ...STORED.scenario, rules: 8 }),
    'lesson file': () => contentOf(STORED.lesson).scenarios[0],
    playlist: () => lessonAt(STORED.playlist).lesson.questions[0].scenario,
    'playlist that is shared again': () => lessonAt(playlistAgain).lesson.questions[0].scenario,
    'plan that names edition 8': () => contentOf({ ...plan, rules: 8 }).plan.cells[0].scenario,
    'comparison’s second run': () => comparisonScenario(shared.scenario, NO_DIFFERENCE, registry).value,
    'link that is handed in': () => loadSubmission({ path: 'link.txt', text: STORED.link }, true),
  }),
)('the script of a %s gives the run that it gave', (_, open) => {
  expect(outcomeOf(open())).toEqual(AS_STORED)
})

test.each(
  Object.entries({
    scenario: () => STORED.scenario,
    plan: () => contentOf(plan).plan.cells[0].scenario,
    'lesson of the current edition': () => contentOf(inCurrentEdition(STORED.lesson)).scenarios[0],
    '.js file': () => loadSubmission({ path: 'gossip.js', text }, true),
    'file that declines the mark': () => ({ rules: 8, nodes: 3, code: { text, legacy: false } }),
  }),
)('the script of a new %s is JavaScript', (_, open) => {
  expect(outcomeOf(open()).messages).toBe(0)
})

test('a mark that is neither true nor false is an error', () => {
  expect(errorOf({ code: { text, legacy: 'maybe' } })).toMatch(/legacy/)
})

test('the mark changes neither a playlist’s answers nor the key of results', () => {
  expect(answersName('own', playlistAgain)).toBe(STORED.answers)
  const results = contentOf(STORED.results)
  expect(results.plan.cells[0].scenario.code.legacy).toBe(true)
  expect(sweepTable(results.plan, results.found).ok).toBe(true)
})

test('a traced call has the dialect of its run', () => {
  expect(JSON.stringify(followNode(shared.scenario, text, 0, 10))).toContain('send(')
  const sentBy = (script) =>
    followRun(shared.scenario, script, registry)
      .follow({ node: 0, tick: 10, kind: 'wake', from: -1, seq: -1 })
      .steps.flatMap(({ sent }) => sent).length
  expect([sentBy(text), sentBy(`${text}\n`)]).toEqual([1, 0])
})

test('the editor keeps the mark until the text changes', async () => {
  const run = openLocalRun(shared.scenario, { startEngine: (next) => createLocalRun(next, registry) })
  const running = () => run.store.get().scenario.code
  await runDraft(run, { text, members: '0' })
  expect(running()).toEqual({ text, members: '0', legacy: true })
  expect(draftCode(run, { code: { text } })).toEqual(running())

  const edited = `${text}// A comment.\n`
  expect(draftCode(run, { code: { text: edited } }).legacy).toBeUndefined()
  saveDraft(text, edited)
  expect(draftCode(run, { code: null })).toEqual({ text: edited, members: '0' })
  await runDraft(run, { ...running(), text: edited })
  expect(running()).toEqual({ text: edited, members: '0' })
})
