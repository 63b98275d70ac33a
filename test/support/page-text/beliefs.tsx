/** Extracts the text of single beliefs from the member list, the matrix and the legend. */

import type { Messages } from '../../../src/locales/index.ts'
import { inboundDelayMs, runTimeBase } from '../../../src/model/simulated/actual-state.ts'
import { describeCell } from '../../../src/model/simulated/beliefs.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import type { Run } from '../../../src/session/session.ts'
import { BELIEFS } from '../../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { clockAt } from '../../../src/sim/core/time/clock.ts'
import { publishMarks } from '../../../src/views/graph/marks.ts'
import { Legend } from '../../../src/views/legend/legend.tsx'
import { beliefOfStyle, EMPTY_CELL, isWrongStyle, SELF_CELL } from '../../../src/views/matrix/cell-style.ts'
import { cellStyles } from '../../../src/views/matrix/scene.ts'
import { MemberList } from '../../../src/views/panel/member-list.tsx'
import { drawCluster } from '../graph.ts'
import { readMatrix } from '../matrix.ts'
import { endOf, type Witness } from '../witness.ts'
import { canPass } from '../witness-sides.ts'
import { plain, type TextCheck, textsOf } from './render.tsx'

/** The observer whose beliefs are checked, which changes every round. */
const observerIn = ({ frame, trace }: Run): number => (frame.tick / trace.ticksPerRound) % frame.nodes

const beliefIn = ({ beliefs }: Witness, observer: number, member: number) =>
  BELIEFS[beliefs[observer]?.[member] ?? 0] as (typeof BELIEFS)[number]

/** Whether an observer says that a member has failed, or may have, wrongly. It may only not have heard of a restart. */
export function isWrongVerdict(
  witness: Witness,
  { protocol }: Run,
  observer: number,
  member: number,
): boolean {
  const belief = witness.beliefs[observer]?.[member] ?? 0
  if (!detectsFailures(protocol) || belief < 2 || witness.truth[member] === 'down') return false
  return witness.isRight(member, belief) === false && !witness.isOutOfDate(observer, member)
}

/** Whether a belief about a member is marked as wrong, which it is if any other node that is up holds it wrongly. */
export function isHeldWrongly(witness: Witness, run: Run, member: number, belief: number): boolean {
  return witness.nodes.some(
    (observer) =>
      observer !== member &&
      witness.truth[observer] !== 'down' &&
      witness.beliefs[observer]?.[member] === belief &&
      isWrongVerdict(witness, run, observer, member),
  )
}

/** Returns the age of an observer's timestamp for a member, by the observer's own clocks. */
function ageMs(
  { schedule, protocol, frame }: Run,
  witness: Witness,
  observer: number,
  member: number,
): number {
  if (protocol.stamp === 'timestamp')
    return schedule.clockOf(observer).at(frame.tick) - (witness.stamps[observer]?.[member] as number)
  const clock = schedule.monotonicOf(observer)
  return clock.at(frame.tick) - clock.at(witness.learned[observer]?.[member] as number)
}

/** Rumour and Redis rows show notes instead of timestamps. views/graph/numbers.test.ts checks those. */
const showsStamps = ({ protocol }: Run): boolean => protocol.stamp !== 'rumour' && protocol.name !== 'redis'

const memberList: TextCheck = {
  name: 'the member list of a node',
  says: (run, t) =>
    textsOf(
      <MemberList run={run} observer={observerIn(run)} />,
      t,
      /<th scope="row"[^>]*>(.*?)<\/th><td class="figure"[^>]*>(.*?)<\/td>.*?<td class="belief (\w+)">/g,
    ).filter(() => showsStamps(run)),
  should(witness, run, { format }) {
    const observer = observerIn(run)
    if (!showsStamps(run)) return []
    return witness.nodes.map((member) => {
      const stamp = witness.stamps[observer]?.[member] ?? null
      const isTime = run.protocol.stamp === 'timestamp'
      const number = (stamp ?? 0) / (isTime ? 1000 : 1)
      const short =
        Math.abs(number) >= 1e7 ? format.brief(number) : isTime ? format.hundredths(number) : number
      const belief = member === observer ? 'self' : beliefIn(witness, observer, member)
      return plain(`n${member} = ${stamp === null ? '–' : short} = ${belief}`)
    })
  },
}

const cells: TextCheck = {
  name: 'the cells of the matrix as they are painted',
  says(run) {
    const matrix = readMatrix(run)
    const styleAt = cellStyles(matrix)
    const { rows, columns } = matrix.axes
    const styles = rows.flatMap((_, row) => columns.map((_, column) => styleAt(row, column)))
    return styles.map((style) => {
      if (style === SELF_CELL) return 'self'
      if (style === EMPTY_CELL) return 'nothing'
      return `${BELIEFS[beliefOfStyle(style) as number]}${isWrongStyle(style) ? ', wrongly' : ''}`
    })
  },
  should: (witness, run) =>
    witness.nodes.flatMap((observer) =>
      // A rumour's lists have one entry, for its origin.
      (run.protocol.name === 'rumour' ? [0] : witness.nodes).map((member) => {
        if (observer === member) return 'self'
        if (witness.truth[observer] === 'down') return 'nothing'
        const isWrong = isWrongVerdict(witness, run, observer, member)
        return `${beliefIn(witness, observer, member)}${isWrong ? ', wrongly' : ''}`
      }),
    ),
}

const cellSentences: TextCheck = {
  name: 'the cells of the matrix in words',
  says: (run, t) =>
    [...run.frame.up.keys()].map((subject) => describeCell(run, { observer: observerIn(run), subject }, t)),
  should(witness, run, t) {
    const observer = observerIn(run)
    const { cell, believes } = t.views
    return witness.nodes.map((member) => {
      if (witness.truth[observer] === 'down') return cell.ended(observer)
      const stamp = witness.stamps[observer]?.[member] ?? null
      const counts = run.protocol.stamp
      const named = stamp === null ? null : t.stamps[counts].of(stamp)
      if (member === observer) return cell.self(observer, named)
      const by = named && cell.by(named, t.format.seconds(ageMs(run, witness, observer, member)), counts)
      const truth = cell.truth(member, truthBy(witness, member, run, t))
      const belief = believes[beliefIn(witness, observer, member)](observer, member)
      const isWrong = isWrongVerdict(witness, run, observer, member)
      return cell.sentence(isWrong ? t.verdicts.wrongly(belief) : belief, by, truth)
    })
  },
}

/** Returns a node's true state and when it began. */
function truthBy(witness: Witness, node: number, run: Run, { truth, ends }: Messages): string {
  const since = (tick: number): number =>
    clockAt(run.frame.tick, runTimeBase(run)) - clockAt(tick, runTimeBase(run))
  const [sinceTick, frozenTick] = [witness.changedTick(node), witness.frozenTick(node)]
  switch (witness.truth[node]) {
    case 'up':
      return truth.up(clockAt(sinceTick, runTimeBase(run)))
    case 'frozen':
      return truth.frozen(since(frozenTick))
    default:
      if (witness.reason[node] === 4) return truth.absent
      return truth.ended(ends[endOf(witness.reason[node])], since(sinceTick))
  }
}

const legend: TextCheck = {
  name: 'what the legend explains',
  says(run, t) {
    publishMarks(run, drawCluster(run, readTracedCluster(run, t), { t }).input)
    const texts = textsOf(<Legend run={run} />, t, /<li class="(?:state .*?|wall)">(.*?)<\/li>/g)
    // A wall stands for the links that it cuts.
    return [...new Set(texts.map((text) => (text === t.picture.wall ? t.legend.states.cut : text)))]
  },
  should(witness, run, t) {
    const { states } = t.legend
    const { schedule, frame } = run
    const inForce = schedule.activeFaults.filter(
      ({ from, until }) => from <= frame.tick && frame.tick < until,
    )
    const isUp = (node: number): boolean => witness.truth[node] !== 'down'
    const isGone = (reason: number): boolean =>
      witness.nodes.some((node) => !isUp(node) && witness.reason[node] === reason)
    const can: Readonly<Record<keyof typeof states, boolean>> = {
      frozen: witness.truth.includes('frozen'),
      slow:
        inForce.some(
          ({ fault, action }) =>
            fault.category === 'slowdown' && isUp(fault.node(action)) && fault.every(action) > 1,
        ) || witness.nodes.some((node) => isUp(node) && inboundDelayMs(run, node) > 0),
      clock: witness.nodes.some(
        (node) =>
          isUp(node) && schedule.clockOf(node).at(frame.tick) !== clockAt(frame.tick, runTimeBase(run)),
      ),
      left: isGone(3),
      absent: isGone(4),
      cut: witness.nodes.some((a) =>
        witness.nodes.some((b) => a !== b && !canPass(schedule, a, b, frame.tick)),
      ),
      lost: false,
    }
    const shown = Object.entries(states).flatMap(([state, text]) =>
      can[state as keyof typeof can] ? [text] : [],
    )
    // A lost message is on the screen too, so the legend may explain more than these states, but never less.
    return [...new Set([...legend.says(run, t), ...shown])]
  },
}

/** All checks of single beliefs against the witness. */
export const CELLS: readonly TextCheck[] = [memberList, cells, cellSentences, legend]
