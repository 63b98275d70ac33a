import { ABSENT } from '../core/belief.ts'
import type { Messages } from '../locales/index.ts'
import type { Pair } from '../run/look-values.ts'
import type { Run } from '../run/run.ts'
import { nameOf } from './beliefs-shown.ts'
import { paceOf, truthInWords } from './moment.ts'
import { stampAges, stampInWords } from './stamp.ts'

/** Describes briefly what an observer believes about a member. */
export function beliefInWords({ frame }: Run, { observer, subject }: Pair, { views }: Messages): string {
  if (frame.up[observer] !== 1) return views.cell.ended(observer)
  if (observer === subject) return views.cell.self(observer, null)
  return views.believes[nameOf(frame.beliefs[observer * frame.nodes + subject] as number)](observer, subject)
}

/** Describes in one sentence an observer's belief about a member, its evidence, and the actual state. */
export function cellInWords(run: Run, { observer, subject }: Pair, words: Messages): string {
  const { frame, protocol } = run
  const { cell, believes } = words.views
  if (frame.up[observer] !== 1) return cell.ended(observer)
  const timeBase = paceOf(run)
  const pair = observer * frame.nodes + subject
  const stamp = frame.stamps[pair] as number
  if (observer === subject)
    return cell.self(observer, stamp === ABSENT ? null : stampInWords(protocol, stamp, words))
  const belief = believes[nameOf(frame.beliefs[pair] as number)](observer, subject)
  const ageMs = stampAges(run)(pair)
  const evidence =
    stamp === ABSENT
      ? null
      : cell.by(stampInWords(protocol, stamp, words), words.format.seconds(ageMs), protocol.stamp)
  return cell.sentence(belief, evidence, cell.truth(subject, truthInWords(frame, subject, timeBase, words)))
}
