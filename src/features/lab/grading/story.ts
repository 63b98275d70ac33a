/** Tells how a wrong entry came about. The facts come from the member lists and the messages, the line from a replay. */
import type { DecidingLine } from '../../../sim/script/explain/deciding-line.ts'
import { type Cause, followCause, sentDropped } from './cause.ts'
import { type DeadPlot, tellDead } from './dead-member.ts'
import { type MissingPlot, tellMissing } from './missing-member.ts'
import { type Case, type Course, lastFault, type Moment } from './moments.ts'
import { isListed } from './settled.ts'
import { isKilled } from './test-run.ts'

export type Plot = DeadPlot | MissingPlot

export type Story = Plot & {
  readonly node: number
  readonly member: number
  /** Set if the entry is wrong because of what another node did, or left undone. */
  readonly cause: Cause | null
  /** In order of time. */
  readonly moments: readonly Moment[]
  /** The index of the moment that decided it. */
  readonly deciding: number
  /** That moment's line. Null where there is no evidence against a line. */
  readonly line: DecidingLine | null
}

/** Returns null unless the calls end with a dead member listed, or a running one missing. */
export function tellStory(wrong: Case): Story | null {
  const { scenario, entry, calls } = wrong
  const last = calls.at(-1)
  const isDead = isKilled(scenario, entry.member, entry.tick)
  if (!last || isListed(last.after) !== isDead) return null
  if (isDead) {
    const { plot, course } = tellDead(wrong)
    const isZombie = course.deciding.kind === 'put-back' && course.line === null
    const followed = isZombie ? sentDropped(wrong, lastFault(wrong, 'killed')) : null
    return storyOf(wrong, plot, followed?.course ?? course, followed?.cause ?? null)
  }
  const told = tellMissing(wrong)
  const followed = followCause(wrong, told)
  return storyOf(wrong, told.plot, followed?.course ?? told.course, followed?.cause ?? null)
}

function storyOf(
  { entry }: Case,
  plot: Plot,
  { deciding, line, others }: Course,
  cause: Cause | null,
): Story {
  const moments = [deciding, ...others.filter((moment) => moment !== undefined)]
  moments.sort((a, b) => a.position - b.position)
  const { node, member } = entry
  return { ...plot, node, member, cause, moments, deciding: moments.indexOf(deciding), line }
}
