/** What the editor marks and says after Show me, from the lab's test to the debugger's panel. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { showCase } from '../../../../src/features/lab/page/failing-run.ts'
import { GradeResults } from '../../../../src/features/lab/page/grade-results.tsx'
import { labOf } from '../../../../src/features/lab/page/lab-state.ts'
import { openInEditor } from '../../../../src/features/lab/page/open-lab.ts'
import { runTests } from '../../../../src/features/lab/page/run-tests.ts'
import { readScriptTests } from '../../../../src/features/lab/page/use-script-tests.ts'
import * as scriptCheck from '../../../../src/features/lab/worker/script-check.ts'
import { en as t } from '../../../../src/locales/en.ts'
import { saveDraft } from '../../../../src/session/storage/drafts.ts'
import { LOCAL_REGISTRY as registry } from '../../../../src/sim/engine/registry.ts'
import { followRun } from '../../../../src/sim/engine/traced/call-replay.ts'
import { createLocalRun } from '../../../../src/sim/engine/traced/local-run.ts'
import { RunInspector } from '../../../../src/views/code/editor/run-inspector.tsx'
import * as calls from '../../../../src/views/code/editor/step/use-call.ts'
import { useDebugger } from '../../../../src/views/code/editor/step/use-shown-step.ts'
import { slowTest } from '../../../support/cases.ts'
import { gradeWithoutFigures } from '../../../support/lab-tests.ts'
import { openLocalRun } from '../../../support/open-run.ts'
import { openPage } from '../../../support/page.ts'
import { markupOf, textsIn } from '../../../support/page-text/render.tsx'
import { scenarioOf } from '../../../support/play.ts'
import { submission } from '../grading/submissions.ts'

beforeEach(() => {
  for (const name of ['localStorage', 'sessionStorage']) {
    const items = new Map()
    vi.stubGlobal(name, { getItem: (key) => items.get(key) ?? null, setItem: items.set.bind(items) })
  }
  // A link reads the page's address.
  vi.stubGlobal('location', new URL('http://localhost/'))
  // The page has a worker replay the call.
  vi.spyOn(calls, 'useCallReplay').mockImplementation((run, text, call, member) => {
    const { scenario } = run.store.get()
    const followed = followRun(scenario, text, registry).follow(call, member)
    return { shown: { scenario, text, call, member, followed }, find: async () => null }
  })
})

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

/** Renders the inspector, and adds the lines that the debugger marks to `marked`. */
function Debugger({ run, text, marked }) {
  const debug = useDebugger(run, text)
  marked.push(...debug.step.marks.map(({ line }) => text.split('\n')[line - 1]))
  return <RunInspector run={run} text={text} debug={debug} />
}

/** Puts a script into the lab, runs the test that it fails, and opens the failure. */
async function showMe(name: string, failed: string) {
  vi.spyOn(scriptCheck, 'startScriptCheck').mockImplementation((request, onResult) => {
    queueMicrotask(() => onResult(gradeWithoutFigures({ ...request, tests: [failed] })))
    return { end() {} }
  })
  const run = openLocalRun(scenarioOf({}), { startEngine: (next) => createLocalRun(next, registry) })
  const page = openPage(run)
  const text = submission(`stories/${name}`)
  await openInEditor(page, text)
  saveDraft(run.store.get().scenario.code.text, text)
  await runTests(page)
  const readTests = () =>
    readScriptTests(run, { lab: labOf(page).get(), editor: page.editor.get(), state: run.store.get() })
  const { bench, grade } = readTests()
  await showCase(page, bench, failed, grade.tests[0].failure)
  run.player.draw(0, false)

  const marked: string[] = []
  const panel = markupOf(<Debugger run={run} text={text} marked={marked} />, t, page)
  const results = markupOf(<GradeResults run={run} grade={grade} tests={readTests()} />, t, page)
  return {
    marked,
    panel,
    sentence: /<p class="step-sentence".*?<\/p>/.exec(panel)[0],
    summary: textsIn(results, /<p class="story-summary">(.*?)<\/p>/g)[0],
  }
}

slowTest('Show me marks the line that made up a value, and cites no other', async () => {
  const { marked, sentence } = await showMe('restamps-received', 'crash')
  expect(marked).toEqual([expect.stringMatching(/list\[id\] = Date.now\(\)/)])
  expect(sentence).not.toContain('<strong')
})

test('Show me marks no line if the fault is something missing', async () => {
  const { marked, panel, sentence, summary } = await showMe('first-peer', 'join')
  expect(summary).toContain('it has sent only to n1')
  expect(panel).toContain('<table class="step-table"')
  expect(marked).toEqual([])
  expect(sentence).not.toContain('<strong')
})
