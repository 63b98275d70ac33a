/** Lists and describes the belief states that the views show. */

import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { Pair } from '../../session/view-state.ts'
import { ABSENT, beliefName, UNKNOWN } from '../../sim/core/members/belief.ts'
import { perObject } from '../../sim/core/per-object.ts'
import type { Declaration } from '../../sim/core/protocol.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { describeStamp, isTimestamp, stampAges } from '../presenters/stamps.ts'
import { createVerdictCheck } from '../verdicts.ts'
import { describeActualState, runTimeBase } from './actual-state.ts'
import { skewMsAt } from './clock-skew.ts'

/**
 * Returns the protocol's belief states, healthiest first, followed by UNKNOWN if it has any. The array is the same each
 * time, so that memoised rows do not re-render.
 */
export const beliefsShown = perObject(({ beliefs }: Pick<Declaration, 'beliefs'>): readonly number[] =>
  beliefs.length > 0 ? [...beliefs, UNKNOWN] : [],
)

type Verdicts = Pick<MemberLists, 'belief' | 'checkVerdict'>

/** Says what an observer believes about another member, and whether that is wrong. */
export function describeVerdict(lists: Verdicts, { observer, subject }: Pair, t: Messages): string {
  const belief = lists.belief(observer, subject)
  const sentence = t.views.believes[beliefName(belief)](observer, subject)
  return lists.checkVerdict(observer, subject, belief) ? t.verdicts.wrongly(sentence) : sentence
}

/** Describes briefly what an observer believes about a member. */
export function describeBelief(run: Run, pair: Pair, t: Messages): string {
  const { frame } = run
  if (frame.up[pair.observer] !== 1) return t.views.cell.ended(pair.observer)
  if (pair.observer === pair.subject) return t.views.cell.self(pair.observer, null)
  const belief = (observer: number, member: number): number =>
    frame.beliefs[observer * frame.nodes + member] as number
  return describeVerdict({ belief, checkVerdict: createVerdictCheck(run, frame) }, pair, t)
}

/** Describes in one sentence an observer's belief about a member, its evidence, and the actual state. */
export function describeCell(run: Run, { observer, subject }: Pair, t: Messages): string {
  const { frame, protocol } = run
  const { cell } = t.views
  if (frame.up[observer] !== 1) return cell.ended(observer)
  const timeBase = runTimeBase(run)
  const pair = observer * frame.nodes + subject
  const stamp = frame.stamps[pair] as number
  if (observer === subject)
    return cell.self(observer, stamp === ABSENT ? null : describeStamp(protocol, stamp, t))
  const belief = describeBelief(run, { observer, subject }, t)
  const ageMs = stampAges(run)(pair)
  const wrongClocks = (isTimestamp(protocol) ? [subject, observer] : [])
    .map((node) => ({ node, aheadMs: skewMsAt(run, node, frame.tick) }))
    .filter(({ aheadMs }) => aheadMs !== 0)
  const age = t.format.seconds(Math.abs(ageMs))
  const dated = (text: string): string =>
    ageMs < 0 ? cell.future(text, age) : cell.by(text, age, protocol.stamp)
  const evidence =
    stamp === ABSENT
      ? null
      : cell.withClocks(dated(describeStamp(protocol, stamp, t)), wrongClocks.map(t.why.wrongClock))
  return cell.sentence(
    belief,
    evidence,
    cell.truth(subject, describeActualState(frame, subject, timeBase, t)),
  )
}
