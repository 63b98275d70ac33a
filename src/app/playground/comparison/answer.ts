import type { Messages } from '../../../locales/index.ts'
import { type Answer, answerOf } from '../../../model/race/answer.ts'
import type { Race } from '../../../model/race/race.ts'
import { TIMEOUTS } from '../../../sim/core/parameters/main-parameter.ts'
import type { Pairing } from '../../../views/compare/use-comparison.ts'

/** The answer to a comparison's question, as it is shown and spoken. */
export function readAnswer(race: Race, { question, names }: Pairing, t: Messages): Answer {
  const { lead, details } = answerOf(race, names, t)
  // A small cluster's short run would otherwise teach that a shorter timeout is free.
  const seemsFree =
    TIMEOUTS.includes(question.change?.name ?? '') && details.includes(t.race.answer.level.noMistakes)
  return { lead, details: seemsFree ? [...details, t.race.answer.tooRare] : details }
}
