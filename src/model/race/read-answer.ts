/** Combines a race's figures with its question. This is the entry point for showing or speaking an answer. */

import type { Messages } from '../../locales/index.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import { type Answer, answerOf } from './answer.ts'
import type { Pairing } from './pairing.ts'
import { priceOf } from './question.ts'
import { questionKindOf } from './question-kinds.ts'
import type { Race } from './race.ts'

/**
 * Returns `answerOf` for the question's price. It replaces the sentences if the runs are identical, or if a risky
 * change has caused no false positive yet.
 */
export function readAnswer(race: Race, { question, scenarios, names }: Pairing, t: Messages): Answer {
  const answer = answerOf(race, names, priceOf(question, race.subject?.goal ?? question.goal), t)
  const { same, level, tooRare } = t.race.answer
  if (sameScenario(...scenarios)) return { ...answer, gain: same, price: null }
  // A short run of a small cluster rarely has a false positive, which would suggest that the change has no cost.
  const seemsFree = questionKindOf(question.change?.name).isRisky && answer.price === level.noMistakes
  return seemsFree ? { ...answer, price: tooRare } : answer
}
