/**
 * "Refuting a suspect message (from: cedar)" usually names the accuser. But if a member learns of the accusation in a
 * push/pull, as it does when it joins, memberlist puts the member's own name there. So it does after a leave, which
 * is a dead message from the member itself.
 */

import { groupBy } from '../../../sim/core/lists.ts'
import { EPISODE_GAP_MS, PROBE_LAG_MS } from '../findings/accusations.ts'
import type { LogRecord } from '../parsing/parse.ts'
import { memberNamed, namesInFileName } from './identify.ts'

type Files = readonly (readonly LogRecord[])[]

const ROLE = /^(?:client|server|agent|leader|follower)$/i

const isRefutation = ({ table, kind, accuser }: LogRecord): boolean =>
  table === 'memberlist' && kind === 'accused' && accuser !== undefined
const isAgainst = ({ kind }: LogRecord): boolean => kind === 'suspect' || kind === 'dead'

function isNear({ time }: LogRecord, others: readonly LogRecord[], withinMs: number): boolean {
  return others.some((other) => time && other.time && Math.abs(other.time.ms - time.ms) <= withinMs)
}

/** Whether a refuted dead message can be the leave of a member that returns just then. */
function followsLeave(refutation: LogRecord, aboutMember: readonly LogRecord[]): boolean {
  const { detail, time } = refutation
  if (detail !== 'declared-dead' || time === null) return false
  const leaves = aboutMember.filter((one) => one.kind === 'left' && one.time && one.time.ms <= time.ms)
  const returns = aboutMember.filter(({ kind }) => kind === 'live')
  return leaves.length > 0 && isNear(refutation, returns, PROBE_LAG_MS)
}

/**
 * Names an otherwise unknown writer after the member in its refutation. That requires a sign of a join at that time, and
 * that other hosts accuse that member or log its leave, while the writer never accuses it.
 */
export function withOwnRefutations(files: Files): Files {
  if (!files.some((records) => records.some(isRefutation))) return files
  const bySubject = groupBy(files.flat(), ({ subject }) => subject ?? '')
  bySubject.delete('')
  const mentioned = new Set(bySubject.keys())

  function ownRefutationIn(own: readonly LogRecord[]): LogRecord | undefined {
    const refutation = own.find(isRefutation)
    if (refutation === undefined) return undefined
    const { accuser = '', label, line } = refutation
    const clues = label === undefined ? namesInFileName(line.file) : [label]
    if (clues.some((clue) => mentioned.has(memberNamed(clue, mentioned)))) return undefined
    if (own.some(({ self, kind }) => self !== undefined || kind === 'banner')) return undefined
    if (own.some((one) => isAgainst(one) && one.subject === accuser)) return undefined
    const about = bySubject.get(accuser) ?? []
    // Every host logs the return of its accuser, so that join is no sign.
    const joins = own.filter(
      ({ kind, subject }) => (kind === 'live' || kind === 'started') && subject !== accuser,
    )
    const newAddresses = about.filter(({ kind }) => kind === 'conflict' || kind === 'started')
    // A label is probably the writer's name, and a join alone is too weak a reason to replace it.
    const isUnnamed = label === undefined || ROLE.test(label)
    const seesJoin = isUnnamed && isNear(refutation, joins, PROBE_LAG_MS)
    const isJoining = seesJoin || isNear(refutation, newAddresses, EPISODE_GAP_MS)
    const isAccused = isNear(refutation, about.filter(isAgainst), EPISODE_GAP_MS)
    return isJoining && (isAccused || followsLeave(refutation, about)) ? refutation : undefined
  }

  return files.map((records) => {
    const byWriter = groupBy(records, ({ label, section }) => label ?? section)
    const found = new Set([...byWriter.values()].map(ownRefutationIn))
    return records.map((record) => (found.has(record) ? { ...record, self: record.accuser } : record))
  })
}
