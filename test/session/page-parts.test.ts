import { expect, test } from 'vitest'
import { showsPanel } from '../../src/session/page-parts.ts'
import { createViewState } from '../../src/session/view-state.ts'

test.each([
  ['the full page', true, {}],
  ['a presented page', true, { present: true }],
  ['an embedded page', true, { hide: ['header'] }],
  ['a presented slide', false, { hide: ['header'], present: true }],
  ['a link that hides it', false, { hide: ['panel'] }],
])('with %s, the side panel is shown: %s', (_, isShown, chosen) => {
  expect(showsPanel(createViewState(chosen).get())).toBe(isShown)
})
