/** Invariants on collective decisions: failure votes and name conflicts. */
import { DEAD, LIVE, SUSPECT } from '../../core/belief.ts'
import {
  assertAt,
  type FinishedRun,
  faultScheduleOf,
  type Invariant,
  impersonationsIn,
  visitEvents,
} from './law.ts'

const voted: Invariant = {
  name: 'voted',
  sentence: 'in a Redis Cluster nobody is condemned before two have doubted him',
  protocols: ['redis'],
  check(run) {
    const suspecters = Array.from({ length: run.scenario.nodes }, () => new Set<number>())
    visitEvents(run, {
      judge(tick, observer, subject, _from, to) {
        if (to !== SUSPECT && to !== DEAD) return
        const all = suspecters[subject]?.add(observer).size ?? 0
        assertAt(to === SUSPECT || all > 1, tick, () => `${observer} condemns ${subject} by itself`)
      },
    })
  },
}

const unique: Invariant = {
  name: 'unique',
  sentence: 'in memberlist nobody lists two processes of one name at once',
  protocols: ['swim'],
  check(run) {
    if (run.scenario.params.dialect === 'paper') return
    const conflicts = nameConflicts(run)
    const listed = new Set<string>()
    visitEvents(run, {
      up(_tick, node) {
        for (const pair of [...listed]) if (pair.startsWith(`${node}/`)) listed.delete(pair)
      },
      judge(tick, observer, subject, _from, to) {
        if (to === LIVE || to === SUSPECT) listed.add(`${observer}/${subject}`)
        else listed.delete(`${observer}/${subject}`)
        for (const [one, other] of conflicts)
          assertAt(
            observer === one ||
              observer === other ||
              !(listed.has(`${observer}/${one}`) && listed.has(`${observer}/${other}`)),
            tick,
            () => `${observer} lists ${one} and ${other}, which have one name`,
          )
      },
    })
  },
}

/**
 * Returns [newcomer, owner] pairs: a node that first started under the name of one that was never renamed.
 */
function nameConflicts(run: FinishedRun): readonly (readonly [number, number])[] {
  const { absent } = faultScheduleOf(run)
  const guises = impersonationsIn(run)
  const isRenamed = (node: number): boolean => guises.some((guise) => guise.node === node)
  const timesOf = (node: number): number => guises.filter((guise) => guise.node === node).length
  return guises.flatMap(({ node, as: { name } }) =>
    name !== undefined && absent.has(node) && timesOf(node) === 1 && !isRenamed(name)
      ? [[node, name] as const]
      : [],
  )
}

export const AGREEMENT_INVARIANTS: readonly Invariant[] = [voted, unique]
