/** What the compiler cannot check: the keys of tables that are typed by name, and keys that replace each other. */

import { expect, test } from 'vitest'
import { CHALLENGE_CARD, CHALLENGE_TEXTS } from '../../src/features/course/messages/challenges.ts'
import { experimentsIn } from '../../src/features/experiments/messages/experiments.ts'
import { findingsIn } from '../../src/features/experiments/messages/findings.ts'
import { measureIn } from '../../src/features/experiments/messages/measure.ts'
import { withTimeoutText } from '../../src/features/experiments/messages/timeout.ts'
import { CODE_REFERENCE } from '../../src/locales/code-reference.ts'
import { loadMessages } from '../../src/locales/index.ts'
import { LANGUAGES } from '../../src/locales/language.ts'
import { ORIGINAL_TEXTS } from '../../src/locales/original.ts'

const isTable = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Lists every message with its type, so that a string and a function also differ. */
const keysOf = (messages: object, prefix = ''): string[] =>
  Object.entries(messages).flatMap(([key, value]) =>
    isTable(value) ? keysOf(value, `${prefix}${key}.`) : [`${prefix}${key} (${typeof value})`],
  )

/** Includes the text that loads with its feature. */
const allMessages = async (language) => ({
  ...withTimeoutText(await loadMessages(language)),
  lazy: {
    challenges: CHALLENGE_TEXTS[language],
    challengeCard: CHALLENGE_CARD[language],
    findings: findingsIn(await loadMessages(language)),
    experiments: experimentsIn(await loadMessages(language)),
    measure: measureIn(await loadMessages(language)),
    reference: CODE_REFERENCE[language],
    original: ORIGINAL_TEXTS[language],
  },
})

test.each(LANGUAGES.filter((language) => language !== 'en'))(
  '%s has the same keys as English',
  async (language) => {
    const english = keysOf(await allMessages('en'))
    expect(keysOf(await allMessages(language)).sort()).toEqual(english.sort())
  },
)
