/** The figures of false positives: all so far, and those that still stand. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { topicOf } from '../../session/topic/topic.ts'
import { isFailed } from '../../sim/core/members/belief.ts'
import type { FalsePositives } from '../../sim/trace/queries/failure-record.ts'
import type { Cluster } from '../cluster.ts'
import { readCluster } from '../read.ts'
import { markedFalsePositives } from '../simulated/ages.ts'
import type { TradeOff } from '../trade-off.ts'
import { compact, describeCount, type Figure } from './figure.ts'

export function totalFigure(run: Run, now: TradeOff, t: Messages, notes: readonly string[] = []): Figure {
  const { figures } = t.controls
  const { atLeast, noneSeen } = t.largeCluster.figures
  const { givenUp = null, suspected = 0, latest = null } = now.falsePositives ?? {}
  // A lower bound has no short form, which may round up.
  const bound = givenUp ? t.format.number(givenUp) : noneSeen
  return {
    label: figures.falsePositives,
    title: figures.falsePositivesTitle,
    prefix: now.coverage && givenUp ? atLeast : null,
    value: now.coverage ? bound : describeCount(givenUp, t),
    isWrong: Boolean(givenUp),
    button: latest && {
      label: figures.showOne,
      onClick: () => showOne(run, markedFalsePositives(run, t)[0] ?? latest),
    },
    layout: 'reading',
    notes: compact([...notes, suspected > 0 && figures.suspicions(describeTotal(suspected, now, t))]),
  }
}

export function describeTotal(count: number, { coverage }: TradeOff, t: Messages): string {
  const { atLeast, noneSeen } = t.largeCluster.figures
  if (coverage === null) return t.format.number(count)
  return count === 0 ? noneSeen : `${atLeast} ${t.format.number(count)}`
}

/** Goes back to a false positive. */
export function showOne(
  { player, viewState }: Run,
  mistake: NonNullable<FalsePositives['latest']>,
): Promise<void> {
  const { tick, member, observer, to } = mistake
  const arrival = player.revisit({ tick, node: member, observer, to })
  const { present, selected } = viewState.get()
  // A presenter's buttons act on the selected node, so select the one that made the mistake.
  if (present) {
    viewState.dispatch({ type: 'select', node: observer })
    viewState.dispatch({ type: 'highlight', member })
  } else if (selected !== observer && selected !== member) viewState.dispatch({ type: 'select', node: null })
  return arrival
}

/** The false positives about the focus member that have not been taken back. */
export function standingFigure(run: Run, t: Messages): Figure {
  const { standing, standingAbout } = t.controls.figures
  const cluster = readCluster(run, t)
  const { kind, member } = topicOf(run)
  const isAboutAll = kind === 'network' && cluster?.hasAllPairs
  const count = cluster && countStandingFalsePositives(cluster, isAboutAll ? cluster.order : [member])
  return { label: isAboutAll ? standing : standingAbout(member), value: describeCount(count, t) }
}

/**
 * Counts those about some members. They rise during a partition, and fall as it heals. A large cluster knows only
 * those about its focus member.
 */
function countStandingFalsePositives(cluster: Cluster, members: readonly number[]): number {
  let count = 0
  for (const observer of cluster.order.filter(cluster.observes))
    for (const member of members) {
      const belief = cluster.belief(observer, member)
      if (isFailed(belief) && cluster.checkVerdict(observer, member, belief)) count++
    }
  return count
}
