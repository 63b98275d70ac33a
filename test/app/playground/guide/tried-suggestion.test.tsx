import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { Suggestion } from '../../../../src/app/playground/guide/suggestion.tsx'
import { SUGGESTIONS, targetOf, trySuggestion } from '../../../../src/app/playground/guide/suggestions.ts'
import { en as t } from '../../../../src/locales/en.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { openPage } from '../../../support/page.ts'
import { markupOf, plain } from '../../../support/page-text/render.tsx'
import { pickProtocol } from '../../../support/pick-protocol.ts'
import { scenarioOf } from '../../../support/play.ts'

// A link reads the page's address.
beforeAll(() => void vi.stubGlobal('location', new URL('http://localhost/')))
afterAll(() => void vi.unstubAllGlobals())

function cardAfterGuide(run) {
  const page = openPage(run)
  page.guide.set({ isOpen: false })
  return plain(markupOf(<Suggestion run={run} />, t, page))
}

const CARDS = [
  ...Object.keys(SUGGESTIONS).map((protocol) => [protocol, 5] as const),
  ['timestamps', 64] as const,
]

test.each(CARDS)(
  '%s, %i nodes: a suggestion that has been tried leaves the way to its lesson',
  async (protocol, nodes) => {
    const run = openLocalRun(scenarioOf({ nodes }))
    await pickProtocol(run, protocol)
    await drawAt(run, 20)
    const { does, node = targetOf(run) } = SUGGESTIONS[protocol]
    const card = () => plain(markupOf(<Suggestion run={run} />, t))
    expect(card()).toContain(t.suggestions.buttons[does])

    await trySuggestion(run, does, node)
    run.player.pause()
    expect(card()).toContain('Take the lesson')
    // Watching from the start changes nothing, so it stays on offer.
    expect(card().includes(t.suggestions.buttons[does])).toBe(does === 'replay')
    if (does === 'replay') return
    if (nodes === 5) expect(cardAfterGuide(run)).toContain(t.lessonTitles[SUGGESTIONS[protocol].lesson].title)

    await run.undo()
    expect(card()).toContain(t.suggestions.buttons[does])
  },
)

test.each(CARDS)(
  '%s, %i nodes: a suggestion that is passed over leaves only links',
  async (protocol, nodes) => {
    const run = openLocalRun(scenarioOf({ nodes }))
    await pickProtocol(run, protocol)
    await drawAt(run, 20)
    const card = () => plain(markupOf(<Suggestion run={run} />, t))
    const offered = card()
    await run.inject({ kind: 'partition', members: '0-1' })
    const { title } = t.lessonTitles[nodes === 5 ? SUGGESTIONS[protocol].lesson : 'growing']
    expect(card()).toBe(t.suggestions.lesson + t.guide.back)
    expect(cardAfterGuide(run)).toBe(plain(t.suggestions.namedLesson(title)))
    await run.undo()
    expect(card()).toBe(offered)
  },
)

test('another protocol makes its suggestion, although the last one was passed over', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }))
  await drawAt(run, 20)
  await run.inject({ kind: 'partition', members: '0-1' })
  await pickProtocol(run, 'swim')
  expect(markupOf(<Suggestion run={run} />, t)).toContain(t.suggestions.buttons.kill)
})
