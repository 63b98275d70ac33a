import { afterEach, expect, test, vi } from 'vitest'
import { ControlBar } from '../../../src/app/playground/controls/control-bar.tsx'
import { RunPanel } from '../../../src/app/playground/run-panel.tsx'
import { en as t } from '../../../src/locales/en.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { TIMESTAMPS } from '../../../src/sim/script/listings/timestamps.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { markupOf, plain } from '../../support/page-text/render.tsx'
import { scenarioOf } from '../../support/play.ts'

afterEach(() => vi.unstubAllGlobals())

async function textsAfterKill(script: object) {
  vi.stubGlobal('location', new URL('http://localhost/'))
  const actions = [{ at: 100, kind: 'kill', node: 3 }]
  const run = openLocalRun(scenarioOf({ nodes: 5, params: { tFailMs: 2000 }, actions, ...script }), {
    startEngine: (scenario) => createLocalRun(scenario, LOCAL_REGISTRY),
  })
  await drawAt(run, 110)
  run.viewState.dispatch({ type: 'select', node: 3 })
  return {
    panel: plain(markupOf(<RunPanel run={run} />, t)),
    controls: plain(markupOf(<ControlBar run={run} folds={false} openSettings={() => {}} />, t)),
  }
}

test('the panel states the built-in timeout, which has a slider', async () => {
  const { panel, controls } = await textsAfterKill({})
  expect(panel).toContain('2 s after its timestamp')
  expect(controls).toMatch(/Timeout.*Loss/)
})

test('a script that ignores the timeout gets neither', async () => {
  const { panel, controls } = await textsAfterKill({
    code: { text: TIMESTAMPS.replaceAll('tFailMs', '500') },
  })
  expect(panel).not.toContain('2 s after its timestamp')
  expect(controls).toContain('Loss')
  expect(controls).not.toContain('Timeout')
})
