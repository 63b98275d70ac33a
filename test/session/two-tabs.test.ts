/** Two tabs, each with its own copy of the modules, share one storage that sometimes refuses writes. */
import * as fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { share, slowTest } from '../support/cases.ts'

afterEach(() => vi.unstubAllGlobals())

async function openTab() {
  vi.resetModules()
  return {
    ...(await import('../../src/session/storage/drafts.ts')),
    ...(await import('../../src/session/storage/storage.ts')),
    ...(await import('../../src/session/storage/replaced-texts.ts')),
  }
}

/** `writesLeft` lets storage fill up between the two writes of one edit. */
function stubStorage() {
  const stored = new Map<string, string>()
  const limit = { writesLeft: Number.POSITIVE_INFINITY }
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem(key: string, value: string) {
      if (limit.writesLeft-- <= 0) throw new DOMException('full', 'QuotaExceededError')
      stored.set(key, value)
    },
  })
  return { limit, everything: () => [...stored.values()].join() }
}

const declares = { stamp: 'timestamp', settings: [], messages: ['push'] } as const
const codeOf = (text: string) => ({ text, members: '', declares })
const NAMES = ['swim', 'phi', 'own'] as const
type Tab = Awaited<ReturnType<typeof openTab>>

const read = (tab: Tab, name: string) =>
  (name === 'own' ? tab.readOwnCode()?.text : tab.readDraft(name)) ?? ''

const step = fc.record({
  kind: fc.constantFrom('edit', 'edit', 'edit', 'edit', 'follow', 'reload', 'limit'),
  at: fc.constantFrom(0, 1),
  name: fc.constantFrom(...NAMES),
  writes: fc.constantFrom(0, 0, 1, Number.POSITIVE_INFINITY),
})

slowTest('no text that was reported as saved is lost, and any other can be downloaded', async () => {
  const property = fc.property(fc.array(step, { minLength: 10, maxLength: 40 }), async (steps) => {
    const { limit, everything } = stubStorage()
    const open = async () => {
      const tab = await openTab()
      const editors = new Map<string, string>(NAMES.map((name) => [name, read(tab, name)]))
      return { tab, editors, unsaved: [] as string[] }
    }
    const tabs = [await open(), await open()] as const as [
      Awaited<ReturnType<typeof open>>,
      Awaited<ReturnType<typeof open>>,
    ]
    // Every edit appends a word of its own, so a later version contains the earlier ones.
    const saved: string[] = []
    for (const [index, { kind, at, name, writes }] of steps.entries()) {
      const { tab, editors, unsaved } = tabs[at]
      if (kind === 'limit') limit.writesLeft = writes
      if (kind === 'reload') tabs[at] = await open()
      if (kind === 'follow') editors.set(name, read(tab, name))
      if (kind === 'edit') {
        const [base, word] = [editors.get(name) ?? '', `<${index}>`]
        if (name === 'own') tab.saveOwnCode(codeOf(base + word), codeOf(base))
        else tab.saveDraft(name, base + word, base)
        editors.set(name, base + word)
        unsaved.push(word)
        const files = [...tab.unsavedWork.get().files.values()].map((toFile) => toFile().text)
        if (files.length === 0) saved.push(...unsaved.splice(0))
        for (const one of unsaved) expect(everything() + files.join()).toContain(one)
      }
      for (const word of saved) expect(everything()).toContain(word)
    }
  })
  await fc.assert(property, { numRuns: share(1000) })
})

test('edits in one tab keep no other versions, even across refused writes', async () => {
  const { limit } = stubStorage()
  const tab = await openTab()
  for (const [index, writes] of [9, 9, 0, 0, 9].entries()) {
    limit.writesLeft = writes
    tab.saveDraft('swim', `${index + 1}`, `${index}`)
    tab.saveOwnCode(codeOf(`${index + 1}`), codeOf(`${index}`))
  }
  expect([tab.readDraft('swim'), tab.readOwnCode()?.text, tab.replacedTexts()]).toEqual(['5', '5', []])
})

test('two tabs on two protocols keep the latest 20 versions, and displace no other text’s', async () => {
  stubStorage()
  const tab = await openTab()
  tab.saveDraft('swim', 'theirs', null)
  tab.saveDraft('swim', 'mine', null)
  for (let turn = 0; turn < 30; turn++) tab.saveOwnCode(codeOf(`<${turn}>`), codeOf('another protocol'))
  const [draft, ...protocols] = tab.replacedTexts()
  expect(draft?.text).toBe('theirs')
  expect(protocols.map(({ text }) => JSON.parse(text).text)).toEqual(
    Array.from({ length: 20 }, (_, at) => `<${9 + at}>`),
  )
})
