import { expect, test } from 'vitest'
import { ProgressBar } from '../../src/app/playground/transport/transport.tsx'
import { measurementOf } from '../../src/features/experiments/page/measurement.ts'
import { en } from '../../src/locales/en.ts'
import { openLocalRun } from '../support/open-run.ts'
import { fakeWindow, openPage } from '../support/page.ts'
import { markupOf } from '../support/page-text/render.tsx'
import { scenarioOf } from '../support/play.ts'

const newPage = (options?) => openPage(openLocalRun(scenarioOf({ nodes: 3 })), options)

const openDialogs = (page) => Object.values(page.dialogs.get()).flatMap((dialog) => dialog?.kind ?? [])

test('two pages share no state', () => {
  const [first, second] = [newPage(), newPage()]
  first.route.navigate({ page: 'lessons' })
  first.open({ kind: 'help' })
  first.open({ kind: 'editor', line: 3 })
  expect([first.route.get().page, openDialogs(first), first.editor.get().line]).toEqual([
    'lessons',
    ['help'],
    3,
  ])
  expect([second.route.get().page, openDialogs(second), second.editor.get().line]).toEqual([
    'playground',
    [],
    null,
  ])
  const shared = Object.keys(first).filter((field) => first[field] === second[field])
  expect(shared).toEqual([])
  expect(measurementOf(first)).toBe(measurementOf(first))
  expect(measurementOf(first)).not.toBe(measurementOf(second))
})

test('a navigation closes every dialog but the one that reads logs', () => {
  const page = newPage()
  page.open({ kind: 'settings' })
  page.open({ kind: 'share', content: 'run' })
  page.open({ kind: 'logs', files: [] })
  page.route.update({ at: 'playlist' })
  expect(openDialogs(page)).toEqual(['settings', 'share', 'logs'])
  page.open({ kind: 'tasks' })
  expect(page.route.get()).toMatchObject({ page: 'lessons', at: 'tasks' })
  expect(openDialogs(page)).toEqual(['logs'])
})

test('the empty form for logs has an address while it is open', () => {
  const browser = fakeWindow()
  const page = newPage({ browser })
  page.open({ kind: 'logs' })
  expect(browser.location.search).toBe('?at=logs')
  page.close('logs')
  expect(browser.location.search).toBe('')
})

test('the editor takes the place of the Code view, and keeps a file until it has taken it', () => {
  const page = newPage()
  page.run.viewState.set({ view: 'code', beside: 'matrix' })
  page.open({ kind: 'editor', text: '// mine' })
  page.open({ kind: 'editor', line: 2 })
  expect(page.run.viewState.get()).toMatchObject({ view: 'graph', beside: null })
  expect(page.editor.get()).toMatchObject({ line: 2, openedText: '// mine' })
})

test('the bar that shows a wait is in a landmark', () => {
  const { run } = newPage()
  run.player.store.set({ computing: true })
  expect(markupOf(<ProgressBar run={run} />, en)).toMatch(/^<section [^>]*aria-label="[^"]+"><progress/)
})
