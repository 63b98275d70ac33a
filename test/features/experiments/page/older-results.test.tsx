import { readFileSync } from 'node:fs'
import { afterEach, expect, test, vi } from 'vitest'
import { inProject } from '../../../../scripts/project.mjs'
import { measureIn } from '../../../../src/features/experiments/messages/measure.ts'
import { OlderResultsNotice } from '../../../../src/features/experiments/page/experiment-progress.tsx'
import { trialUrl } from '../../../../src/features/experiments/page/links.ts'
import { canResume, measurementOf } from '../../../../src/features/experiments/page/measurement.ts'
import { haveOwnSeeds } from '../../../../src/features/experiments/sweep/block.ts'
import { readResults } from '../../../../src/features/experiments/sweep/results.ts'
import { en } from '../../../../src/locales/en.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { openLocalRun } from '../../../support/open-run.ts'
import { openPage } from '../../../support/page.ts'
import { markupOf } from '../../../support/page-text/render.tsx'
import { scenarioOf } from '../../../support/play.ts'
import { sweep } from '../../../support/sweep.ts'

const stored = readFileSync(inProject('test/published/stored/results-seed-axis.jsonl'), 'utf8')
const { text, plan, found } = readResults(stored, LOCAL_REGISTRY).value

afterEach(() => vi.unstubAllGlobals())

test('the page shows results that did not vary the seed, says so, and adds nothing to them', () => {
  vi.stubGlobal('addEventListener', () => {})
  const page = openPage(openLocalRun(scenarioOf({ nodes: 3 })))
  const open = (blocks: typeof found) => {
    measurementOf(page).open(text, plan, blocks)
    const { progress } = measurementOf(page).get()
    const notice = markupOf(<OlderResultsNotice progress={progress} />, en, page)
    return {
      ...progress,
      notice,
      canResume: canResume(progress),
      isVaried: haveOwnSeeds(plan, progress.found),
    }
  }
  expect(open(found)).toMatchObject({
    state: 'done',
    found,
    notice: expect.stringContaining(measureIn(en).sameTrials),
    canResume: false,
    isVaried: false,
  })
  expect(open(sweep(JSON.parse(text)).found)).toMatchObject({ notice: '', canResume: true, isVaried: true })
})

test('a point of such results opens the run that was measured, which is the same in every cell', () => {
  vi.stubGlobal('location', new URL('http://localhost/'))
  const linksOf = (blocks) =>
    new Set(plan.cells.map((_, cell) => trialUrl(plan, cell, 0, LOCAL_REGISTRY, blocks)))
  expect(linksOf(found).size).toBe(1)
  expect(linksOf(sweep(JSON.parse(text)).found).size).toBe(plan.cells.length)
})
