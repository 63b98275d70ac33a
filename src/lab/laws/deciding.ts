/** What a cluster decides together: who is dead, and who bears a name. */
import { DEAD, LIVE, SUSPECT } from '../../core/belief.ts'
import { type FinishedRun, guisesIn, hearAll, insist, type Law, planIn } from './law.ts'

const voted: Law = {
  name: 'voted',
  sentence: 'in a Redis Cluster nobody is condemned before two have doubted him',
  protocols: ['redis'],
  check(played) {
    const doubters = Array.from({ length: played.scenario.nodes }, () => new Set<number>())
    hearAll(played, {
      judge(tick, observer, subject, _from, to) {
        if (to !== SUSPECT && to !== DEAD) return
        const all = doubters[subject]?.add(observer).size ?? 0
        insist(to === SUSPECT || all > 1, tick, () => `${observer} condemns ${subject} by itself`)
      },
    })
  },
}

const unique: Law = {
  name: 'unique',
  sentence: 'in memberlist nobody lists two processes of one name at once',
  protocols: ['swim'],
  check(played) {
    if (played.scenario.params.dialect === 'paper') return
    const namesakes = namesakesIn(played)
    const listed = new Set<string>()
    hearAll(played, {
      up(_tick, node) {
        for (const pair of [...listed]) if (pair.startsWith(`${node}/`)) listed.delete(pair)
      },
      judge(tick, observer, subject, _from, to) {
        if (to === LIVE || to === SUSPECT) listed.add(`${observer}/${subject}`)
        else listed.delete(`${observer}/${subject}`)
        for (const [one, other] of namesakes)
          insist(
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

/** Who came up for the first time with a name that its owner has always borne, and that owner. */
function namesakesIn(played: FinishedRun): readonly (readonly [number, number])[] {
  const { absent } = planIn(played)
  const guises = guisesIn(played)
  const isRenamed = (node: number): boolean => guises.some((guise) => guise.node === node)
  const timesOf = (node: number): number => guises.filter((guise) => guise.node === node).length
  return guises.flatMap(({ node, as: { name } }) =>
    name !== undefined && absent.has(node) && timesOf(node) === 1 && !isRenamed(name)
      ? [[node, name] as const]
      : [],
  )
}

export const DECIDING_LAWS: readonly Law[] = [voted, unique]
