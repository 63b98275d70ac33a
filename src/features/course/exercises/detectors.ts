/** Exercises about failure detectors: what they guarantee, what they cost, and how often they are wrong. */

import { pickSome } from '../../../sim/core/math/rng.ts'
import { probeFailureProbability } from '../../../sim/core/members/false-positive.ts'
import { quorumOf } from '../../../sim/protocols/redis/failure-detection.ts'
import { nearest } from '../../../sim/protocols/ring.ts'
import type { ExerciseText } from '../messages/en/problems.ts'
import {
  between,
  type ChoiceBlank,
  type Demo,
  type Exercise,
  numberBlank,
  oneOf,
  yesOrNo,
} from './exercise.ts'

const GRAPH = { view: 'graph' }

/** By node, the nodes that get its heartbeats in a ring without repair. */
function ringWatchers(nodes: number, watchers: number): readonly (readonly number[])[] {
  const list = { beliefs: new Uint8Array(nodes) }
  return Array.from({ length: nodes }, (_, node) => nearest(list, node, 1, watchers, false))
}

/** A crash goes undetected only if all of the node's watchers crash with it, which takes one more than this. */
function crashesAlwaysDetected(watchersByNode: readonly (readonly number[])[]): number {
  return Math.min(...watchersByNode.map(({ length }) => length))
}

/** A ring in which `crashes` neighbours, from n1 on, crash together in round 5. */
function ringDemo(nodes: number, watchers: number, crashes: number, period: number, timeout: number): Demo {
  const params = {
    watchers,
    repair: false,
    roundMs: period * 1000,
    tFailMs: timeout * 1000,
    latencyMinTicks: 1,
    latencyMaxTicks: 1,
  }
  const actions = Array.from({ length: crashes }, (_, at) => ({ at: 55, kind: 'kill', node: at + 1 }))
  return {
    scenario: { protocol: 'ring', nodes, params, actions },
    viewState: { ...GRAPH, focus: 1 },
    roundsPerSecond: 2,
    askedTick: 50,
    until: 90 + 10 * Math.ceil(timeout / period),
  }
}

export interface Completeness {
  readonly nodes: number
  /** How many successors in the ring get a node's heartbeats. */
  readonly successors: number
  /** How many nodes each one picks at random in the variants, and how many crash there. */
  readonly picks: number
  readonly crashes: number
}

export const complete: Exercise<Completeness> = {
  draw(rng) {
    const [nodes, successors, picks] = [between(rng, 7, 12), between(rng, 1, 4), between(rng, 2, 4)]
    return {
      given: { nodes, successors, picks, crashes: picks + rng.below(2) },
      demo: ringDemo(nodes, successors, successors + 1, 1, 3),
    }
  },
  toProblem({ nodes, successors, picks, crashes }, text) {
    const t = text.complete
    const tolerated = crashesAlwaysDetected(ringWatchers(nodes, successors))
    // A node can be left out unless everyone has to pick all the others.
    const fewestPickers = picks >= nodes - 1 ? nodes - 1 : 0
    return {
      statement: t.statement(nodes, successors),
      blanks: [
        numberBlank(t.ring, tolerated, {
          rule: t.ringRule,
          mistakes: [
            [tolerated + 1, t.firstFailing],
            [tolerated - 1, t.forgotItself],
            [nodes - 1, t.repaired],
          ],
        }),
        yesOrNo(t.picksWatchers(picks, crashes), crashes <= picks, t.picksWatchersReply(picks), text),
        yesOrNo(t.picksTargets(picks, crashes), crashes <= fewestPickers, t.picksTargetsReply, text),
        yesOrNo(t.monitor, false, t.monitorReply, text),
        // Otherwise every answer could be no.
        crashes <= picks
          ? yesOrNo(t.accurate, false, t.accurateReply, text)
          : yesOrNo(t.timely, true, t.timelyReply, text),
      ],
      why: t.why(tolerated),
      watch: t.watch(tolerated + 1),
    }
  },
}

/** Times are in seconds. */
export interface Design {
  readonly nodes: number
  readonly crashes: number
  readonly period: number
  readonly timeout: number
}

export const design: Exercise<Design> = {
  draw(rng) {
    const [nodes, crashes, period] = [4 * between(rng, 4, 12), between(rng, 2, 5), oneOf(rng, [1, 1, 2])]
    const timeout = period * between(rng, 3, 6)
    return {
      given: { nodes, crashes, period, timeout },
      demo: ringDemo(nodes, crashes, crashes, period, timeout),
    }
  },
  toProblem({ nodes, crashes, period, timeout }, { design: t }) {
    let watchers = 1
    while (watchers < nodes - 1 && crashesAlwaysDetected(ringWatchers(nodes, watchers)) < crashes) watchers++
    const rate = (each: number): number => ringWatchers(nodes, each).flat().length / period
    const rateBlank = (label: string, each: number, mistakes: readonly (readonly [number, string])[]) =>
      numberBlank(label, rate(each), {
        rule: t.rateRule,
        mistakes: [[rate(each) * period, t.perPeriod], [each / period, t.oneNode], ...mistakes],
      })
    return {
      statement: t.statement(nodes, crashes, period, timeout),
      blanks: [
        numberBlank(t.watchers, watchers, {
          rule: t.watchersRule,
          mistakes: [
            [watchers + 1, t.oneTooMany],
            [watchers - 1, t.oneTooFew],
          ],
        }),
        rateBlank(t.rate, watchers, [
          [2 * rate(watchers), t.acks],
          [rate(watchers + 1), t.oneTooMany],
        ]),
        rateBlank(t.allToAll, nodes - 1, [
          [(nodes * nodes) / period, t.toItself],
          [rate(nodes - 1) / 2, t.pairs],
        ]),
        numberBlank(t.earliest, timeout - period, {
          unit: 'seconds',
          rule: t.delayRule,
          mistakes: [[timeout, t.fromCrash]],
        }),
        numberBlank(t.latest, timeout, {
          unit: 'seconds',
          rule: t.delayRule,
          mistakes: [[timeout + period, t.fromMissed]],
        }),
      ],
      why: t.why(nodes, watchers, period),
      watch: t.watch(crashes),
    }
  },
}

export interface Probes {
  readonly lossPercent: number
  readonly helpers: number
}

/** Rounds a percentage to two significant digits, but at most three decimals. */
function roundPercent(percent: number): { readonly answer: number; readonly tolerance: number } {
  const decimals = percent >= 10 ? 0 : percent >= 1 ? 1 : percent >= 0.1 ? 2 : 3
  return { answer: Number(percent.toFixed(decimals)), tolerance: Number(`5e-${decimals + 1}`) }
}

export const probes: Exercise<Probes> = {
  draw(rng) {
    const given = { lossPercent: oneOf(rng, [5, 8, 10, 12, 15, 20, 25, 30, 40]), helpers: between(rng, 1, 3) }
    const scenario = {
      protocol: 'swim',
      nodes: 8,
      seed: rng.below(1000),
      params: { indirectChecks: given.helpers, acquainted: true },
      actions: [{ at: 0, kind: 'loss', percent: given.lossPercent }],
    }
    return { given, demo: { scenario, viewState: GRAPH, roundsPerSecond: 1, askedTick: 0, until: 400 } }
  },
  toProblem({ lossPercent, helpers }, { probes: t }) {
    const loss = lossPercent / 100
    const direct = probeFailureProbability(loss, 0)
    const indirect = probeFailureProbability(loss, helpers)
    const blank = (label: string, exact: number, rule: string, mistakes: (readonly [number, string])[]) => {
      const { answer, tolerance } = roundPercent(100 * exact)
      const shares = [...mistakes, [exact / 100, t.share], [1 - exact, t.success]] as const
      return numberBlank(label, answer, {
        unit: 'percent',
        tolerance,
        rule,
        mistakes: shares.map(([share, reply]) => [100 * share, reply] as const),
      })
    }
    return {
      statement: t.statement(lossPercent),
      blanks: [
        blank(t.direct, direct, t.directRule, [
          [loss, t.oneMessage],
          [2 * loss, t.added],
          [loss * loss, t.bothLost],
        ]),
        blank(t.indirect(helpers), indirect, t.indirectRule, [
          [Array.from({ length: helpers }).reduce((all: number) => all * direct, direct), t.twoMessages],
          [indirect / direct, t.forgotDirect],
          ...(helpers === 1 ? [] : [[probeFailureProbability(loss, 1), t.oneHelper] as const]),
        ]),
      ],
      why: t.why({ loss, helpers, direct, relayed: probeFailureProbability(loss, 1) / direct, indirect }),
      watch: t.watch,
    }
  },
}

export const CHANGES = ['timeout', 'period', 'cleanup', 'suspicion', 'targets'] as const

export interface Tradeoffs {
  /** Each change with the order of its three options. In the text, the first option is the right one. */
  readonly changes: readonly { readonly name: (typeof CHANGES)[number]; readonly order: readonly number[] }[]
  /** How many other members a node probes in turn. */
  readonly others: number
}

function changeBlank({ name, order }: Tradeoffs['changes'][number], t: ExerciseText): ChoiceBlank {
  const { label, options } = t.tradeoffs.changes[name]
  const shuffled = order.flatMap((at) => options[at] ?? [])
  return { kind: 'choice', label, options: shuffled, answer: order.indexOf(0) }
}

export const tradeoffs: Exercise<Tradeoffs> = {
  draw(rng) {
    const changes = pickSome(CHANGES, 3, rng).map((name) => ({ name, order: pickSome([0, 1, 2], 3, rng) }))
    const others = between(rng, 4, 9)
    const params = { targets: 'round-robin', acquainted: true }
    const scenario = { protocol: 'swim', nodes: others + 1, seed: rng.below(1000), params }
    return {
      given: { changes, others },
      demo: { scenario, viewState: GRAPH, roundsPerSecond: 1, askedTick: 0, until: 40 * others },
    }
  },
  toProblem({ changes, others }, text) {
    const t = text.tradeoffs
    return {
      statement: t.statement,
      blanks: [
        ...changes.map((change) => changeBlank(change, text)),
        numberBlank(t.bound(others), 2 * others - 1, {
          rule: t.boundRule,
          mistakes: [
            [others, t.sameOrder],
            [2 * others, t.twoPasses],
          ],
        }),
      ],
      why: t.why(others),
      watch: t.watch,
    }
  },
}

export interface Quorum {
  readonly masters: number
  readonly replicas: number
  /** How many of each have flagged the silent master PFAIL. */
  readonly flaggingMasters: number
  readonly flaggingReplicas: number
}

export const quorum: Exercise<Quorum> = {
  draw(rng) {
    const masters = between(rng, 4, 10)
    const given = {
      masters,
      replicas: masters * between(rng, 1, 2),
      flaggingMasters: quorumOf(masters) - rng.below(2),
      flaggingReplicas: between(rng, 2, masters),
    }
    const scenario = {
      protocol: 'redis',
      nodes: masters,
      seed: rng.below(1000),
      params: { roundMs: 1000, ticksPerRound: 20, nodeTimeoutMs: 4000 },
      actions: [{ at: 240, kind: 'kill', node: 1 }],
    }
    const viewState = { ...GRAPH, focus: 1 }
    return { given, demo: { scenario, viewState, roundsPerSecond: 1, askedTick: 230, until: 460 } }
  },
  toProblem({ masters, replicas, flaggingMasters, flaggingReplicas }, text) {
    const t = text.quorum
    const needed = quorumOf(masters)
    const isFailed = flaggingMasters >= needed
    return {
      statement: t.statement(masters, replicas),
      blanks: [
        numberBlank(t.needed, needed, {
          rule: t.rule,
          mistakes: [
            [quorumOf(masters + replicas), t.countedReplicas],
            [masters / 2, t.half],
            [masters - 1, t.everyone],
            [needed - 1, t.ownVote],
            [1, t.alone],
          ],
        }),
        yesOrNo(
          t.fails(flaggingMasters, flaggingReplicas),
          isFailed,
          isFailed ? t.enough : t.countedReplicas,
          text,
        ),
      ],
      why: t.why(masters, needed),
      watch: t.watch(needed),
    }
  },
}
