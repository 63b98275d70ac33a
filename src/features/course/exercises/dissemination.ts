/** Exercises about spreading information and computing with it. */

import { exp } from '../../../sim/core/math/math.ts'
import { uninformedAfterRound } from '../../../sim/core/math/spread-theory.ts'
import type { Share } from '../../../sim/core/members/node-table.ts'
import { addShare, splitShare } from '../../../sim/protocols/push-sum.ts'
import type { ExerciseText } from '../messages/en/problems.ts'
import { between, type Exercise, numberBlank, oneOf, type ProblemTable } from './exercise.ts'

export interface Endgame {
  readonly nodes: number
  /** How many have not heard. */
  readonly left: number
}

export const endgame: Exercise<Endgame> = {
  draw(rng) {
    const nodes = oneOf(rng, [10_000, 20_000, 30_000, 40_000, 50_000, 80_000, 100_000])
    const given = { nodes, left: (nodes * oneOf(rng, [10, 15, 20, 25, 30, 40])) / 100 }
    const params = { exchange: 'pull', feedback: false, k: 100 }
    const scenario = { protocol: 'rumour', nodes: 64, seed: rng.below(1000), params }
    const viewState = { view: 'graph', followed: { member: 0, stamp: 1 } }
    return { given, demo: { scenario, viewState, roundsPerSecond: 1, askedTick: 0, until: 300 } }
  },
  toProblem({ nodes, left }, { endgame: t }) {
    const after = (exchange: 'push' | 'pull', rounds: number): number =>
      rounds === 0 ? left : nodes * uninformedAfterRound(after(exchange, rounds - 1) / nodes, exchange)
    const sharesOf = (exchange: 'push' | 'pull') =>
      [left / nodes, after(exchange, 1) / nodes, after(exchange, 2) / nodes] as const
    const blank = (exchange: 'push' | 'pull', rounds: number) => {
      const [before, exact] = [after(exchange, rounds - 1), after(exchange, rounds)]
      return numberBlank(t.label(exchange, rounds), Math.round(exact), {
        // Allows for an exponential of four digits, and for starting from the first round's rounded result.
        tolerance: Math.max(exchange === 'push' ? 1 : 0.5, Math.round(exact / 500)),
        nearMiss: t.rounded,
        rule: t.rules[exchange],
        mistakes: [
          [after(exchange === 'push' ? 'pull' : 'push', rounds), t.swapped[exchange]],
          [exact / nodes, t.share],
          [before - exact, t.informed],
          [left / (1 << rounds), t.halved],
          ...(exchange === 'push'
            ? ([
                [before * exp(-1), t.allPush],
                [0, t.noWaste],
              ] as const)
            : ([[(before * left) / nodes, t.oldShare]] as const)),
        ],
      })
    }
    return {
      statement: t.statement(nodes, left),
      blanks: [blank('pull', 1), blank('pull', 2), blank('push', 1), blank('push', 2)],
      why: t.why(nodes, sharesOf('pull'), sharesOf('push')),
      watch: t.watch,
    }
  },
}

/** A sends half of its share to B. */
export interface PushSumStep {
  readonly a: Readonly<Share>
  readonly b: Readonly<Share>
}

const estimateOf = ({ sum, weight }: Share): number => sum / weight

const MAX_MESSAGES = 30
/** With the last row, these fit a phone's stage. */
const FIRST_ROWS = 6

/** Lets A and B send in turn, until their estimates agree to two decimals. */
function takeTurns(given: PushSumStep, t: ExerciseText['pushSum']): ProblemTable {
  const [a, b] = [{ ...given.a }, { ...given.b }]
  const cellsOf = (share: Share): string[] =>
    [share.sum, share.weight, estimateOf(share)].map((value) => value.toFixed(2))
  const rows = [[t.start, ...cellsOf(a).with(2, ''), ...cellsOf(b).with(2, '')]]
  for (let sent = 1; sent <= MAX_MESSAGES; sent++) {
    const isFromA = sent % 2 === 1
    addShare(isFromA ? b : a, splitShare(isFromA ? a : b))
    rows.push([`${sent}. ${isFromA ? 'A → B' : 'B → A'}`, ...cellsOf(a), ...cellsOf(b)])
    if (cellsOf(a)[2] === cellsOf(b)[2]) break
  }
  return {
    caption: t.caption,
    groups: ['A', 'B'].map((heading) => ({ heading, columns: ['s', 'w', t.estimates] })),
    rows: rows.length > FIRST_ROWS + 2 ? [...rows.slice(0, FIRST_ROWS), ['…'], ...rows.slice(-1)] : rows,
  }
}

export const pushSum: Exercise<PushSumStep> = {
  draw(rng) {
    const a = { sum: between(rng, 9, 24), weight: oneOf(rng, [1, 1, 2]) }
    const b = { sum: between(rng, 1, 4), weight: oneOf(rng, [1, 1, 0.5]) }
    // A run cannot start with these shares, so it only provides the stage for the worked table.
    const scenario = { protocol: 'push-sum', nodes: 2 }
    const demo = { scenario, viewState: { view: 'graph' }, roundsPerSecond: 1, askedTick: 0, until: 0 }
    return { given: { a, b }, demo }
  },
  toProblem({ a, b }, { pushSum: t }) {
    const [sender, receiver] = [{ ...a }, { ...b }]
    addShare(receiver, splitShare(sender))
    const total = { ...sender }
    addShare(total, receiver)
    const blank = (label: string, exact: number, rule: string, mistakes: (readonly [number, string])[]) =>
      numberBlank(label, Number(exact.toFixed(2)), { tolerance: 0.005, rule, mistakes })
    const parts = ['sum', 'weight'] as const
    const mean = (estimateOf(a) + estimateOf(b)) / 2
    return {
      statement: t.statement(`${a.sum}, ${a.weight}`, `${b.sum}, ${b.weight}`),
      blanks: [
        ...parts.map((part) =>
          blank(t[part]('A'), sender[part], t.senderRule, [
            [a[part], t.copied],
            [total[part] / 2, t.averaged],
          ]),
        ),
        blank(t.estimate('A'), estimateOf(sender), t.estimateRule, [[sender.sum, t.forgotWeight]]),
        ...parts.map((part) =>
          blank(t[part]('B'), receiver[part], t.receiverRule, [
            [b[part], t.copied],
            [total[part], t.addedAll],
            [total[part] / 2, t.averaged],
          ]),
        ),
        blank(t.estimate('B'), estimateOf(receiver), t.estimateRule, [
          [receiver.sum, t.forgotWeight],
          [mean, t.averaged],
        ]),
        blank(t.limit, estimateOf(total), t.limitRule, [
          [total.sum, t.total],
          [mean, t.unweighted],
          [(estimateOf(sender) + estimateOf(receiver)) / 2, t.unweighted],
        ]),
      ],
      worked: takeTurns({ a, b }, t),
      why: t.why(total.sum, total.weight),
      watch: t.watch,
    }
  },
}
