/** What the compiler cannot check: the keys of tables that are typed by name, and keys that replace each other. */
import { expect, test } from 'vitest'
import { loadMessages } from '../../src/locales/index.ts'
import { LANGUAGES } from '../../src/locales/language.ts'

const isTable = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Lists every message with its type, so that a string and a function also differ. */
const keysOf = (messages: object, prefix = ''): string[] =>
  Object.entries(messages).flatMap(([key, value]) =>
    isTable(value) ? keysOf(value, `${prefix}${key}.`) : [`${prefix}${key} (${typeof value})`],
  )

test.each(LANGUAGES.filter((language) => language !== 'en'))(
  '%s has the same keys as English',
  async (language) => {
    const english = keysOf(await loadMessages('en'))
    expect(keysOf(await loadMessages(language)).sort()).toEqual(english.sort())
  },
)
