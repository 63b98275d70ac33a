import { expect, test } from 'vitest'
import { CurveGuess } from '../../../src/app/lessons/guess/curve-guess.tsx'
import { NumberGuess } from '../../../src/app/lessons/guess/number-guess.tsx'
import { OrderGuess } from '../../../src/app/lessons/guess/order-guess.tsx'
import { en as t } from '../../../src/locales/en.ts'
import { markupOf } from '../../support/page-text/render.tsx'
import { stubWidth } from '../../support/width.ts'

stubWidth(360)

const ASKED = { texts: { events: ['ping', 'ack'] }, guess: null, truth: null, others: [], change: () => {} }

test.each([
  ['an order', OrderGuess, { events: 2 }, t.lessons.order.help],
  ['a curve', CurveGuess, { rounds: 10, nodes: 8 }, t.lessons.curve.help],
  ['a number', NumberGuess, { unit: 'rounds', minimum: 1, maximum: 9, step: 1 }, t.lessons.unset],
])(
  'the instruction for %s comes before the input, which may reach below the fold',
  (_, Guess, form, instruction) => {
    const [before, ...inputs] = markupOf(<Guess {...ASKED} form={form} />, t).split(
      /<button|<input|role="slider"/,
    )
    expect(inputs).not.toEqual([])
    expect(before).toContain(instruction)
  },
)
