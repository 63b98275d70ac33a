import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { runLink } from '../../../src/app/api/api.ts'
import { syncUrl } from '../../../src/app/browser/url-sync.ts'
import { SharePanel } from '../../../src/app/playground/share/share-panel.tsx'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readFragment } from '../../../src/session/share/link.ts'
import { PAGE_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { fakeWindow, openPage } from '../../support/page.ts'
import { markupOf } from '../../support/page-text/render.tsx'
import { scenarioOf } from '../../support/play.ts'

const REST_MS = 1000
const actions = (count: number) =>
  Array.from({ length: count }, (_, at) => ({ at, kind: 'freeze', node: 1, forTicks: 3 + (at % 7) }))

describe('the URL', () => {
  let browser: ReturnType<typeof fakeWindow>

  beforeEach(() => {
    vi.useFakeTimers()
    browser = fakeWindow()
    vi.stubGlobal('location', browser.location)
  })
  afterEach(() => {
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })

  test('stays readable after a reload, even when the run is too long for a link', async () => {
    const run = openLocalRun(scenarioOf({ nodes: 4 }))
    const stop = syncUrl(openPage(run, { browser }), {
      isRestored: () => true,
      recordFormerUrl: vi.fn(),
      saveForCrash: vi.fn(),
    })
    await run.player.seek(30)
    vi.advanceTimersByTime(REST_MS)
    const before = location.hash
    expect(readFragment(before, PAGE_REGISTRY)).toMatchObject({ value: { tick: 30 } })
    await run.load({ nodes: 4, actions: actions(3300) })
    vi.advanceTimersByTime(REST_MS)
    expect(location.hash).toBe(before)
    await run.load({ nodes: 4, actions: actions(500) })
    vi.advanceTimersByTime(REST_MS)
    expect(readFragment(location.hash, PAGE_REGISTRY)).toMatchObject({ value: { scenario: { nodes: 4 } } })
    expect(location.hash).not.toBe(before)
    stop()
  })

  test('is refused, with a reason, when a link to such a run is requested', () => {
    expect(runLink(openLocalRun(scenarioOf({})))).toMatchObject({ ok: true })
    const long = openLocalRun(scenarioOf({ actions: actions(3300) }))
    expect(runLink(long)).toEqual({ ok: false, error: { code: 'too-long-for-link', values: {} } })
  })

  test.each([en, zh])(
    'is not offered in the share panel for such a run, which suggests a file instead',
    (t) => {
      const panelOf = (count: number): string =>
        markupOf(<SharePanel run={openLocalRun(scenarioOf({ actions: actions(count) }))} content="run" />, t)
      const reason = t.errors['too-long-for-link']({})
      const [short, long] = [panelOf(5), panelOf(3300)]
      expect(short).toContain('#run=')
      expect(short).not.toContain(reason)
      expect(long).not.toContain('#run=')
      expect(long).toContain(reason)
    },
  )
})
