import type { Messages } from '../../locales/index.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import { type Answer, answerOf } from './answer.ts'
import type { Pairing } from './pairing.ts'
import { priceOf } from './question.ts'
import { questionKindOf } from './question-kinds.ts'
import type { Race } from './race.ts'

/** The answer to a comparison's question, as it is shown and spoken. */
export function readAnswer(race: Race, { question, scenarios, names }: Pairing, t: Messages): Answer {
  const answer = answerOf(race, names, priceOf(question, race.subject?.goal ?? question.goal), t)
  const { same, level, tooRare } = t.race.answer
  if (sameScenario(...scenarios)) return { ...answer, gain: same, price: null }
  // A small cluster's short run would otherwise teach that a shorter timeout, or loss, is free.
  const seemsFree = questionKindOf(question.change?.name).isRisky && answer.price === level.noMistakes
  return seemsFree ? { ...answer, price: tooRare } : answer
}
