/** The lab stays as it was left, and shows results only for the script that they belong to. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { startOver } from '../../../../src/app/playground/start-over.ts'
import { describeStory } from '../../../../src/features/lab/describe-story.ts'
import { gradeScript } from '../../../../src/features/lab/grading/grade.ts'
import { leaveFailingRun, reopenEditor, showCase } from '../../../../src/features/lab/page/failing-run.ts'
import { labOf } from '../../../../src/features/lab/page/lab-state.ts'
import { openInEditor } from '../../../../src/features/lab/page/open-lab.ts'
import { openSavedFailure, runTests } from '../../../../src/features/lab/page/run-tests.ts'
import { runStoredEdit } from '../../../../src/features/lab/page/stored-edit.ts'
import { readScriptTests } from '../../../../src/features/lab/page/use-script-tests.ts'
import * as scriptCheck from '../../../../src/features/lab/worker/script-check.ts'
import { en } from '../../../../src/locales/en.ts'
import { stepAtCursor } from '../../../../src/model/simulated/current-step.ts'
import { readTracedCluster } from '../../../../src/model/traced/cluster.ts'
import {
  readDraft,
  saveDraft,
  saveEditedDeclaration,
  saveOwnCode,
} from '../../../../src/session/storage/drafts.ts'
import { readTabValue, writeTabValue } from '../../../../src/session/storage/storage.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../../src/sim/engine/traced/local-run.ts'
import { hasStoredEdit, savedCode } from '../../../../src/views/code/editor/run-draft.ts'
import { IS_FULL, slowTest, someOf, TIMEOUT_MS } from '../../../support/cases.ts'
import { gradeWithoutFigures } from '../../../support/lab-tests.ts'
import { openFile, openLocalRun } from '../../../support/open-run.ts'
import { openPage } from '../../../support/page.ts'
import { scenarioOf } from '../../../support/play.ts'
import { submission } from '../grading/submissions.ts'

vi.setConfig({ testTimeout: 4 * TIMEOUT_MS })

const SETTINGS = [{ name: 'patience', default: 2000, minimum: 1, maximum: 9000 }]
const own = (name: string) =>
  scenarioOf({
    protocol: 'own',
    nodes: 6,
    code: { text: submission(`stories/${name}`), declares: { settings: SETTINGS } },
  })

const openRun = (scenario) =>
  openLocalRun(scenario, { startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY) })

const gradeOf = IS_FULL ? gradeScript : gradeWithoutFigures
const grades = new Map()
let labTest = 'crashes'

beforeEach(() => {
  labTest = 'crashes'
  for (const name of ['localStorage', 'sessionStorage']) {
    const items = new Map()
    vi.stubGlobal(name, { getItem: (key) => items.get(key) ?? null, setItem: items.set.bind(items) })
  }
  vi.spyOn(scriptCheck, 'startScriptCheck').mockImplementation((request, onResult) => {
    const key = JSON.stringify([request, labTest])
    if (!grades.has(key)) grades.set(key, gradeOf({ tests: [labTest], ...request }))
    queueMicrotask(() => onResult(grades.get(key)))
    return { end() {} }
  })
})

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

const testsOf = (page) =>
  readScriptTests(page.run, {
    lab: labOf(page).get(),
    editor: page.editor.get(),
    state: page.run.store.get(),
  })
const scenarioIn = (page) => page.run.store.get().scenario

async function testedLab(name = 'zombie') {
  const scenario = own(name)
  saveOwnCode(scenario.code, scenario.code)
  const page = openPage(openRun(scenario))
  await runTests(page)
  return { page, failure: testsOf(page).grade.tests[0].failure }
}

async function failingLab() {
  const { page, failure } = await testedLab()
  await showCase(page, 'own', 'crashes', failure)
  expect(scenarioIn(page).actions).not.toEqual([])
  return page
}

async function setPatience(page, patience: number) {
  const scenario = scenarioIn(page)
  await page.run.load({ ...scenario, params: { ...scenario.params, patience } })
}

const FAILURES = [
  ['zombie', 'crash', /^n3 sends “gossip” to n0\..* n0 marks n5 alive\.$/],
  ['compares-with-undefined', 'join', /^n1 sends “gossip” to n0\.$/],
  ['overwrites', 'accuracy', /^n5 sends “gossip” to n0\. n0 changes 4 entries\./],
  ['equal-refreshes', 'crash', /^n\d sends “gossip” to n0\./],
  ['counter-restarts', 'restart', /^n4 sends “gossip” to n0\./],
]

test.each(someOf(FAILURES, 1))('each moment of %s opens its own step', async (name, test, caption) => {
  labTest = test
  const { page, failure } = await testedLab(name)
  const { run } = page
  for (const { kind, node, member, position, from } of failure.story.moments) {
    await showCase(page, 'own', test, failure, position)
    expect(run.player.store.get().cursorTick).toBe(position)
    expect(run.viewState.get()).toMatchObject({ selected: node, focus: member })
    if (kind !== 'killed' && kind !== 'restarted')
      expect(stepAtCursor(run).happenings).toMatchObject([{ node, from: from ?? -1 }])
  }
  await showCase(page, 'own', test, failure)
  // The message's contents arrive later.
  await vi.waitFor(() => {
    run.player.draw(0, false)
    expect(readTracedCluster(run, en).caption().text).toMatch(caption)
  })
  expect(page.editor.get().line).not.toBeNull()
  expect(run.store.get().branches).toHaveLength(2)
})

slowTest('after a lesson, the editor, the results and the way back are there', async () => {
  const page = await failingLab()
  const before = testsOf(page)
  page.route.navigate({ lesson: 'zombies' })
  page.close('editor')
  const lesson = scenarioOf({ nodes: 6 })
  await page.run.visit({ kind: 'lesson' })
  await page.run.load(lesson)
  page.route.navigate({})
  void page.run.leave('lesson', [lesson])
  await reopenEditor(page)
  expect(page.editor.get().line).not.toBeNull()
  expect(testsOf(page)).toEqual(before)
  await leaveFailingRun(page)
  expect(scenarioIn(page).actions).toEqual([])
})

test('after a reload, the results and the way back are there', async () => {
  const left = await failingLab()
  const page = openPage(openRun(scenarioIn(left)))
  await page.run.openSaved({ ...left.run.saved(), visits: left.run.store.get().visits }, true)
  expect(testsOf(page)).toEqual(testsOf(left))
  await runTests(page)
  expect([scenarioIn(page).actions, testsOf(page).visit]).toEqual([[], null])
})

/** The keys that 1.6.0 stored. */
const OLD_STORY = [
  'kind',
  'node',
  'member',
  'deciding',
  'changes',
  'repeats',
  'times',
  'silentTicks',
  'messages',
  'wasListed',
  'sinceTick',
  'isAllRead',
]
const OLD_MOMENT = ['kind', 'tick', 'position', 'from', 'offered', 'before', 'after']
const pick = (from, keys: string[]) => Object.fromEntries(keys.map((key) => [key, from[key]]))

const OLD_FAILURES = [
  ['timed-out', 'accuracy', submission('stories/equal-refreshes').replace('6000', '300')],
  ['never-told', 'partition', submission('stories/never-calls-seeds')],
  ['kept', 'crash', submission('stories/no-timeout')],
]

test.each(someOf(OLD_FAILURES, 1))(
  'a %s story that 1.6.0 stored is told and shown after a reload',
  async (kind, name, text) => {
    labTest = name
    const scenario = scenarioOf({ protocol: 'own', nodes: 6, code: { text, declares: {} } })
    await runTests(openPage(openRun(scenario)))
    const stored = JSON.parse(readTabValue('gossip-playground-lab'))
    const old = stored.state.results.own.outcome.tests[0].failure
    old.story = {
      ...pick(old.story, OLD_STORY),
      moments: old.story.moments.map((one) => pick(one, OLD_MOMENT)),
    }
    writeTabValue('gossip-playground-lab', JSON.stringify(stored))

    const page = openPage(openRun(scenario))
    const { failure } = testsOf(page).grade.tests[0]
    const told = describeStory(failure.story, failure.scenario.params, en)
    expect(told).toMatchObject({ kind, cause: null, line: null })
    expect(JSON.stringify(told)).not.toMatch(/undefined|NaN|timeout/)
    await showCase(page, 'own', name, failure)
    expect(page.run.viewState.get()).toMatchObject({ selected: told.node, focus: told.member })
  },
)

slowTest('after Start over, the lab has its settings and results, and no faults', async () => {
  const { page } = await testedLab()
  await setPatience(page, 7000)
  await runTests(page)
  const { grade } = testsOf(page)
  await showCase(page, 'own', 'crashes', grade.tests[0].failure)
  page.close('editor')
  startOver(page)
  await vi.waitFor(() => expect(scenarioIn(page).code).toBeUndefined())
  await openInEditor(page, own('zombie').code.text)
  expect(scenarioIn(page)).toMatchObject({ params: { patience: 7000 }, actions: [] })
  expect(testsOf(page)).toMatchObject({ grade, isOutOfDate: false, visit: null })
})

slowTest(
  'an edit and a setting made in the failing run go back with the user, and its faults do not',
  async () => {
    const page = await failingLab()
    const { code } = scenarioIn(page)
    const text = `// edited\n${code.text}`
    saveDraft(code.text, text)
    await setPatience(page, 3000)
    expect(testsOf(page).visit).not.toBeNull()
    await runTests(page)
    expect(scenarioIn(page)).toMatchObject({ code: { text }, params: { patience: 3000 }, actions: [] })
  },
)

test('results are out of date under other settings, and absent for another script', async () => {
  const { page } = await testedLab()
  await setPatience(page, 7000)
  expect(testsOf(page).isOutOfDate).toBe(true)
  const other = openPage(openRun(own('bans')))
  expect(testsOf(other)).toMatchObject({ grade: null, isOutOfDate: false, isTesting: false })
})

slowTest('a saved failure is tested again, and leaves the user’s own results alone', async () => {
  const { page } = await testedLab()
  const { grade } = testsOf(page)
  const [{ failure }] = gradeWithoutFigures({
    scenario: own('overwrites'),
    tests: ['accuracy'],
    seed: 7,
  }).tests
  await page.run.load(failure.scenario, { isUndoable: true })
  openSavedFailure(page, { name: 'no such test' })
  expect(testsOf(page).grade).toBeNull()
  openSavedFailure(page, { name: 'accuracy' })
  await vi.waitFor(() =>
    expect(testsOf(page).grade.tests).toEqual([{ name: 'accuracy', status: 'failed', failure }]),
  )
  await page.run.undo()
  expect(testsOf(page)).toMatchObject({ grade, isOutOfDate: false })
})

test('Undo returns to the failing run together with its way back', async () => {
  const page = await failingLab()
  const { visit, grade } = testsOf(page)
  await leaveFailingRun(page)
  await page.run.undo()
  expect(scenarioIn(page).actions).not.toEqual([])
  expect(testsOf(page).visit).toEqual(visit)
  await showCase(page, 'own', 'crashes', grade.tests[0].failure)
  await runTests(page)
  expect([page.run.store.get().branch, scenarioIn(page).actions]).toEqual([0, []])
})

slowTest(
  'a failing run stays one after a later Show me, and with a fault or a node of the user’s',
  async () => {
    const page = await failingLab()
    await page.run.inject({ kind: 'kill', node: 1 })
    await page.run.inject({ kind: 'join', node: 6, through: 2 })
    const { branch } = page.run.store.get()
    labTest = 'crash'
    await runTests(page)
    await showCase(page, 'own', 'crash', testsOf(page).grade.tests[0].failure)
    await page.run.switchBranch(branch)
    expect(testsOf(page).visit).toMatchObject({ name: 'crashes', home: 0 })
  },
)

test.each([
  ['another script', 'bans', []],
  ['another script and a fault', 'bans', [{ kind: 'kill', node: 1, at: 7 }]],
  ['the same script and another fault', 'zombie', [{ kind: 'kill', node: 1, at: 7 }]],
])('a file with %s that is opened during Show me is the user’s own run', async (_, name, actions) => {
  const page = await failingLab()
  const opened = scenarioOf({ ...own(name), actions })
  await openFile(page.run, openRun(opened).fileText().value)
  expect(testsOf(page).visit).toBeNull()
  await runTests(page)
  expect(scenarioIn(page)).toEqual(opened)
  expect(readDraft(own('zombie').code.text)).toBeNull()
})

slowTest('a file that is saved during Show me opens as a failure', async () => {
  const left = await failingLab()
  const page = openPage(openRun(own('bans')))
  const opened = await openFile(page.run, left.run.fileText({ name: 'crashes' }).value)
  openSavedFailure(page, opened.value.failedTest)
  await vi.waitFor(() => expect(testsOf(page).grade.tests).toEqual(testsOf(left).grade.tests))
  await leaveFailingRun(page)
  expect([scenarioIn(page).actions, testsOf(page).visit]).toEqual([[], null])
})

test('an edit runs after the editor has closed, or opens it at its error', async () => {
  const page = openPage(openRun(own('zombie')))
  const { text } = scenarioIn(page).code
  expect(hasStoredEdit(scenarioIn(page))).toBe(false)
  saveDraft(text, `\nlet = \n${text}`)
  expect(await runStoredEdit(page)).toEqual({ ok: false })
  expect([page.editor.get().line, scenarioIn(page).code.text]).toEqual([2, text])
  saveDraft(text, `// edited\n${text}`)
  expect(hasStoredEdit(scenarioIn(page))).toBe(true)
  expect(await runStoredEdit(page)).toEqual({ ok: true })
  expect(scenarioIn(page).code.text).toBe(`// edited\n${text}`)
  expect(hasStoredEdit(scenarioIn(page))).toBe(false)
})

test('a draft of a built-in listing is not played', () => {
  const builtIn = scenarioOf({})
  saveDraft(builtIn.protocol, '// old')
  expect(hasStoredEdit(builtIn)).toBe(false)
})

test('an edited declaration is kept until it runs, but only for the declaration that was edited', async () => {
  const scenario = own('zombie')
  const { code } = scenario
  const withDefault = (value: number) => ({
    ...code,
    declares: { ...code.declares, settings: [{ ...code.declares.settings[0], default: value }] },
  })
  saveOwnCode(withDefault(3000), code)
  saveEditedDeclaration(code.declares)
  expect(savedCode(scenario)).toEqual(withDefault(3000))
  expect(savedCode({ ...scenario, code: withDefault(4000) })).toEqual(withDefault(4000))
  const page = openPage(openRun(scenario))
  await runStoredEdit(page)
  expect(scenarioIn(page).code).toEqual(withDefault(3000))
  expect(savedCode(scenario)).toEqual(code)
})
