import { describe, expect, test } from 'vitest'
import { noCircles } from './tidy/cycles.ts'
import { documents, linkedInVain, namedInVain, readDocument } from './tidy/documents.ts'
import { noLanguage, noNetwork, sameBits, virtualTime } from './tidy/forbidden-apis.ts'
import { importsResolve, importTable, noDeadFiles, tableIsThere } from './tidy/imports.ts'
import { differences, type Messages } from './tidy/messages.ts'
import { chineseOnlyInLocales, namesComeFromLocales, wordsComeFromLocales } from './tidy/page.ts'
import { readHouse, sourcesOf } from './tidy/source.ts'
import { hasNamesItsSubject, sheetsAreLayered } from './tidy/style-sheets.ts'

const rules = [
  importTable,
  tableIsThere,
  importsResolve,
  noCircles,
  noDeadFiles,
  virtualTime,
  sameBits,
  noLanguage,
  noNetwork,
  hasNamesItsSubject,
  sheetsAreLayered,
  wordsComeFromLocales,
  namesComeFromLocales,
  chineseOnlyInLocales,
]

describe('architecture rules', () => {
  const project = readHouse()

  for (const { sentence, violations } of rules)
    test(sentence, () => {
      expect(violations(project)).toEqual([])
    })
})

describe('each rule detects a violation', () => {
  for (const { sentence, violations, invalid, valid } of rules)
    test(sentence, () => {
      expect(invalid.length).toBeGreaterThan(0)
      for (const planted of invalid)
        expect(violations(sourcesOf(planted)), JSON.stringify(planted)).not.toEqual([])
      for (const planted of valid) expect(violations(sourcesOf(planted)), JSON.stringify(planted)).toEqual([])
    })
})

describe('the docs', () => {
  test.each(documents)('%s names and links only files that exist', (name) => {
    expect(namedInVain(readDocument(name))).toEqual([])
    expect(linkedInVain(name, readDocument(name))).toEqual([])
  })

  test('may link only to existing pages and headings', () => {
    const read = (path: string) => (path === 'docs/b.md' ? '# One\n\n## The second part' : null)
    const text = '[a](b.md) [b](b.md#the-second-part) [c](b.md#third) [d](../c.md) [e](https://a.b/c)'
    expect(linkedInVain('docs/a.md', text, read)).toEqual(['b.md#third', '../c.md'])
  })

  test('may name a missing file only as a placeholder', () => {
    const text = 'See `src/a.ts`, `test/b`, `src/NAME.ts` and `npm test`.'
    expect(namedInVain(text, (path) => path === 'test/b')).toEqual(['src/a.ts'])
  })
})

describe('the two languages', () => {
  const tables = import.meta.glob<Record<string, Messages>>('../src/locales/{en,zh}{,-lazy}.ts', {
    eager: true,
  })

  test('have the same keys', () => {
    const { enLazy: en } = tables['../src/locales/en-lazy.ts'] ?? {}
    const { zhLazy: zh } = tables['../src/locales/zh-lazy.ts'] ?? {}
    expect(Boolean(en), 'en-lazy.ts exports `enLazy`, and zh-lazy.ts exports `zhLazy`').toBe(true)
    expect(differences(en, zh)).toEqual([])
  })

  test('do not override an opening message in the lazily loaded set', () => {
    for (const language of ['en', 'zh']) {
      const opening = tables[`../src/locales/${language}.ts`]?.[language] ?? {}
      const lazy = tables[`../src/locales/${language}-lazy.ts`]?.[`${language}Lazy`] ?? {}
      expect(Object.keys(opening).length).toBeGreaterThan(0)
      expect(Object.keys(lazy).length).toBeGreaterThan(Object.keys(opening).length)
      expect(Object.keys(opening).filter((name) => lazy[name] !== opening[name])).toEqual([])
    }
  })

  test('are compared down to the type of each message', () => {
    const en = { play: 'Play', kill: { node: (id: string) => `Kill ${id}` } }
    expect(differences(en, { play: 'x', kill: { node: () => 'x' } })).toEqual([])
    expect(differences(en, { play: 'x', kill: {} })).toEqual(['zh lacks kill.node (function)'])
    expect(differences({ play: 'x' }, { play: 'x', stop: 'x' })).toEqual(['en lacks stop (string)'])
    expect(differences({ play: 'x' }, { play: () => 'x' })).toHaveLength(2)
    expect(differences(en, undefined)).toHaveLength(2)
  })
})
