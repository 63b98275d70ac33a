import { describe, expect, test } from 'vitest'
import { loadMessages } from '../../../src/locales/index.ts'
import { LANGUAGES } from '../../../src/locales/language.ts'
import { splitAtTerms } from '../../../src/ui/overlays/explained.tsx'

const explained = async (text: string) => {
  const { glossary } = await loadMessages('en')
  return splitAtTerms(text, Object.values(glossary)).filter(({ term }) => term !== null)
}

describe('the glossary', () => {
  test.each(LANGUAGES)('finds each of its terms in a sentence, in %s', async (language) => {
    const { glossary } = await loadMessages(language)
    for (const { word, means } of Object.values(glossary).filter(({ finds }) => finds !== undefined)) {
      const parts = splitAtTerms(`${word}: ${means}`, Object.values(glossary))
      expect(parts[0]?.term?.word).toBe(word)
      expect(parts.map(({ piece }) => piece).join('')).toBe(`${word}: ${means}`)
    }
  })

  test('explains a term at its first occurrence, and ignores words that only share its prefix', async () => {
    expect((await explained('Two rounds, then a round, around it')).map(({ piece }) => piece)).toEqual([
      'rounds',
    ])
    expect(await explained('The ground and the ticket')).toEqual([])
    expect(await explained('Random, or round-robin')).toEqual([])
  })
})
