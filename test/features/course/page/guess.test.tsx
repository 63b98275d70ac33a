import { expect, test } from 'vitest'
import { CurveGuess } from '../../../../src/features/course/page/guess/curve-guess.tsx'
import { NumberGuess } from '../../../../src/features/course/page/guess/number-guess.tsx'
import { OrderGuess } from '../../../../src/features/course/page/guess/order-guess.tsx'
import { en as t } from '../../../../src/locales/en.ts'
import { markupOf } from '../../../support/page-text/render.tsx'
import { stubWidth } from '../../../support/width.ts'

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

const RUN = [1, 2, 4, 8, 14, 25, 38, 50, 55, 59, 62, 64]
const drawn = (height) => Array.from({ length: 41 }, (_, round) => Math.min(64, Math.round(height(round))))

test.each([
  ['the run’s own', (round) => RUN[round] ?? 64, 'Your curve is close enough.'],
  ['a little late', (round) => RUN[Math.max(0, round - 2)] ?? 64, 'Your curve is close enough.'],
  [
    'a line across the chart',
    (round) => 1 + 1.6 * round,
    'Your curve reaches 32 nodes in round 20. The run did in round 6.',
  ],
  [
    'a leap',
    (round) => (round > 0 ? 64 : 1),
    'Your curve reaches 32 nodes in round 1. The run did in round 6.',
  ],
  [
    'a long tail',
    (round) => Math.min(RUN[round] ?? 64, 33 + round),
    'Your curve reaches 58 nodes in round 25. The run did in round 9.',
  ],
  ['too low', () => 10, 'Your curve never reaches 32 nodes. The run did in round 6.'],
])('a curve that is %s gets a verdict, and the hint if it is wrong', (_, height, verdict) => {
  const props = { ...ASKED, texts: { hint: 'It doubles.' }, guess: drawn(height), truth: RUN, change: null }
  const markup = markupOf(<CurveGuess {...props} form={{ rounds: 40, nodes: 64 }} isOver />, t)
  expect(markup).toContain(verdict)
  expect(markup.includes('It doubles.')).toBe(verdict !== t.lessons.curve.close)
})
