/** What Reveal the truth adds to one node's view: the members' real states, and where that node is wrong. */

import { min } from 'd3'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import { isSuspectedOrFailed, LIVE } from '../../sim/core/members/belief.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { type Cuts, createCuts, cutSides } from '../../sim/trace/queries/partitions.ts'
import { nodeBadges, runTimeBase } from '../simulated/actual-state.ts'
import { actualState } from '../simulated/cluster.ts'
import { createOutOfDateCheck } from '../verdicts.ts'
import type { Fact } from '../viewpoint.ts'

/** A member has no fact if it runs normally, and the observer does not accuse it. */
export function readFacts(run: Run, observer: number, t: Messages): Map<number, Fact> {
  const { frame, protocol } = run
  const cuts = createCuts(run.schedule)
  const now = Math.floor(frame.tick)
  const stateOf = createStateReader(run, observer, cuts)
  const facts = new Map<number, Fact>()
  for (let member = 0; member < frame.nodes; member++) {
    const { state, sinceTick } = stateOf(member)
    const belief = frame.beliefs[observer * frame.nodes + member] as number
    const finding = member !== observer && detectsFailures(protocol) ? findingOf(state, belief) : null
    const { clock, slow } = nodeBadges(run, member, t)
    const hasCutLink =
      state === 'running' && (cuts.isCut(member, observer, now) || cuts.isCut(observer, member, now))
    const since = t.format.seconds(clockAt(sinceTick ?? 0, runTimeBase(run)))
    const labels = [
      (state !== 'running' || finding !== null) && t.observer.labels[state](since),
      hasCutLink && member !== observer && t.observer.cutLink(observer),
      clock && t.graph.signs.clock(clock),
      slow && t.graph.signs.slow(slow),
    ].filter((label) => typeof label === 'string')
    if (labels.length > 0) facts.set(member, { state, sinceTick, finding, label: t.observer.joined(labels) })
  }
  return facts
}

function findingOf(state: Fact['state'], belief: number): Fact['finding'] {
  if (isSuspectedOrFailed(belief)) return ['killed', 'left', 'absent'].includes(state) ? 'right' : 'wrong'
  return belief === LIVE && state !== 'running' ? 'unnoticed' : null
}

function createStateReader(
  run: Run,
  observer: number,
  cuts: Cuts,
): (member: number) => Pick<Fact, 'state' | 'sinceTick'> {
  const { frame, schedule } = run
  const now = Math.floor(frame.tick)
  // A stopped observer has no side of its own, so it counts as up.
  const sides = cutSides(schedule, now, frame.up.with(observer, 1))
  const isOutOfDate = createOutOfDateCheck(run, frame)
  const active = schedule.activeFaults.filter(({ from, until }) => from <= now && now < until)
  return (member) => {
    const state = actualState(frame, member)
    if (state === 'paused') return { state, sinceTick: frame.frozenTick[member] as number }
    const sinceTick = frame.sinceTick[member] as number
    if (state !== 'running') return { state, sinceTick: state === 'absent' ? null : sinceTick }
    const isCut = (tick: number): boolean => cuts.isCut(member, observer, tick)
    if (member !== observer && sides[member] !== sides[observer] && isCut(now))
      return { state: 'cutOff', sinceTick: min(active, ({ from }) => (isCut(from) ? from : null)) ?? now }
    return isOutOfDate(observer, member) ? { state: 'restarted', sinceTick } : { state, sinceTick: null }
  }
}
