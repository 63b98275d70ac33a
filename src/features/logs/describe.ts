/** Outages, findings, clock problems and refusals as text, so that the page and the command say the same. */

import { distinct, groupBy, largest } from '../../sim/core/lists.ts'
import type { Incident, LoggedEvent } from '../../sim/trace/incident.ts'
import type { LogRefusal } from './errors.ts'
import { type Finding, SHOWN_KINDS } from './findings/finding.ts'
import { type Observation, observationsOf } from './findings/observations.ts'
import { longestOf, type Row } from './findings/outage-rows.ts'
import { hasKnownLength, type Outage } from './findings/outages.ts'
import type { Occasion } from './findings/quotes.ts'
import type { enLogFindings } from './messages/en/log-findings.ts'
import { LOG_SYSTEMS, usesUdp } from './parsing/systems.ts'
import type { TimeDoubt } from './time/doubts.ts'
import type { Inversion } from './time/inversions.ts'
import { isoOf } from './time/time.ts'
import { spellZoneOffset } from './time/zones.ts'

type Messages = ReturnType<typeof enLogFindings>

/** The cells of a row in the table of outages. */
type RowText = Readonly<Record<'member' | 'began' | 'lasted' | 'worst' | 'reporters' | 'ended', string>>

/** An item below the table of outages: a finding, or an observation (see observations.ts). */
export interface Note {
  readonly title: string
  readonly text: string
  readonly evidence: readonly number[]
  readonly finding?: Finding
  /** Set if other lines from its time are worth quoting. */
  readonly occasion?: Occasion
}

export interface Describer {
  /** Names a member in a sentence. One that is known only by its file is "the writer of FILE". */
  mention(member: number): string
  /** A time of day, with its date if the logs span several days. */
  clock(timeMs: number): string
  row(row: Row): RowText
  finding(finding: Finding): Note
  notes(findings: readonly Finding[]): Note[]
  /** Says once where no cause was recognised, and which logs may help. Empty if every cause is known. */
  advice(findings: readonly Finding[]): string
}

const WORST_FIRST = ['dead', 'suspect', 'left'] as const

export function createDescriber(
  incident: Incident,
  { logFindings: t }: Messages,
  nameOf = (member: number): string => incident.members[member]?.name ?? '',
): Describer {
  const { system, members, events, undated } = incident
  const spansDays =
    !undated && isoOf(events[0]?.timeMs ?? 0).slice(0, 10) !== isoOf(events.at(-1)?.timeMs ?? 0).slice(0, 10)
  function clock(timeMs: number): string {
    const [, month, day, time = ''] = isoOf(timeMs).split(/[-T.]/)
    return spansDays ? t.dated(Number(month), Number(day), time) : time
  }
  const mention = (member: number): string => {
    const { unnamed, merged = false } = members[member] ?? {}
    return unnamed ? t.writerOf(nameOf(member), merged) : nameOf(member)
  }
  const isUnnamed = (member: number): boolean => members[member]?.unnamed === true
  const names = (list: readonly number[]): string => t.names(list.map(nameOf))
  const mentions = (list: readonly number[]): string => t.names(list.map(mention))
  const linesOf = (evidence: readonly number[]) => evidence.map((event) => events[event] as LoggedEvent)
  const periodOf = (lines: readonly LoggedEvent[]) => ({
    count: lines.length,
    from: clock(lines[0]?.timeMs ?? 0),
    to: clock(lines.at(-1)?.timeMs ?? 0),
  })

  /** One length can stand for several outages only if it is true of each of them. */
  function lengthOfRow(outages: Row): string {
    const longest = t.table.lasted(longestOf(outages))
    if (outages.length > 1 && outages.every(hasKnownLength)) return `≤\u00a0${longest}`
    return outages.every((one) => t.table.lasted(one) === longest) ? longest : t.table.notAllKnown
  }

  function endingOf(outage: Outage): string {
    const { removedMs, earlierRemoval } = outage
    const last = t.table.ending(outage, removedMs === undefined ? undefined : clock(removedMs))
    if (earlierRemoval === undefined) return last
    const removal = t.table.ending({ ...outage, ending: earlierRemoval.ending }, clock(earlierRemoval.timeMs))
    return t.table.inTurn(removal, last)
  }

  function row(outages: Row): RowText {
    const longest = longestOf(outages)
    const involved = distinct(outages.map(({ member }) => member))
    const endings = [...groupBy(outages, ({ ending }) => ending)].sort(([, a], [, b]) => b.length - a.length)
    const { startMs, beganEarlier } = outages[0] as Outage
    const { table } = t
    return {
      // A member that is known only by its file may be one of the others, so then the members cannot be counted.
      member:
        involved.length > 1 && involved.some(isUnnamed)
          ? table.outages(outages.length)
          : table.member(mention(longest.member), involved.length, outages.length),
      began: beganEarlier ? table.before(clock(startMs)) : clock(startMs),
      lasted: lengthOfRow(outages),
      worst: table.worst(
        WORST_FIRST.find((worst) => outages.some((outage) => outage.worst === worst)) ?? 'left',
        outages.every(({ isPlanned }) => isPlanned),
      ),
      reporters: names(distinct(outages.flatMap(({ reporters }) => reporters))),
      ended:
        outages.length > 1
          ? table.endings(endings.map(([ending, own]) => [ending, own.length]))
          : endingOf(longest),
    }
  }

  function finding(found: Finding): Note {
    const { outages, kind, evidence } = found
    const ofOutages = new Set(outages.flatMap((outage) => outage.evidence))
    const warnings = linesOf(evidence.filter((event) => !ofOutages.has(event)))
    const outvoted = warnings.find(({ detail }) => detail === 'outvoted')
    const [title, text] = t.kinds[kind]({
      ...found,
      who: mentions(found.members),
      others: mentions(found.others),
      otherCount: found.others.length,
      at: periodOf(linesOf(evidence)).from,
      outageCount: outages.length,
      longest: outages.length > 0 ? row([longestOf(outages)]) : undefined,
      warnings: periodOf(warnings),
      outvotedAt: outvoted && clock(outvoted.timeMs),
      isNewcomer: warnings.some((line) => line.kind !== 'conflict'),
    })
    const stall =
      kind === 'paused' || kind === 'overloaded'
        ? largest(warnings, ({ durationMs = 0 }) => durationMs)
        : undefined
    const occasion = stall && {
      fromMs: stall.timeMs - (stall.durationMs ?? 0),
      toMs: stall.timeMs,
      members: found.members,
    }
    return { title: t.capitalize(title), text, evidence, finding: found, occasion }
  }

  function observation({ kind, evidence, durationMs }: Observation): Note {
    const lines = linesOf(evidence)
    const lastOk = lines.findLast((line) => line.kind === 'cluster-up')
    const lastKinds = new Map(lines.map((line) => [line.observer, line.kind]))
    const [title, text] = t.observations[kind]({
      ...periodOf(lines),
      who: mentions(distinct(lines.map(({ observer }) => observer))),
      whom: names(distinct(lines.flatMap((line) => line.subject ?? []))),
      durationMs,
      usesUdp: usesUdp(system),
      isSeveral: lines.filter((line) => line.kind === kind).length > 1,
      lastOk: lastOk && clock(lastOk.timeMs),
      notOk: mentions(
        distinct([...lastKinds].flatMap(([host, last]) => (last === 'cluster-down' ? host : []))),
      ),
    })
    const note = { title: t.capitalize(title), text, evidence }
    if (kind !== 'cluster-down') return note
    const [fromMs, toMs] = [lines[0]?.timeMs ?? 0, lines.at(-1)?.timeMs ?? 0]
    const isOngoing = [...lastKinds.values()].includes('cluster-down')
    return { ...note, occasion: { fromMs, toMs, members: [...lastKinds.keys()], isOngoing } }
  }

  function notes(findings: readonly Finding[]): Note[] {
    const shown = findings.filter(({ kind }) => SHOWN_KINDS.some((one) => one === kind))
    const observations = observationsOf(incident, new Set(shown.flatMap(({ evidence }) => evidence)))
    return [...shown.map(finding), ...observations.map(observation)]
  }

  function advice(findings: readonly Finding[]): string {
    const open = findings.filter(
      ({ kind, causes, outages }) => causes.length > 1 && (outages.length > 0 || kind === 'cluster-down'),
    )
    const lost = distinct(open.flatMap(({ outages }) => outages.map(({ member }) => member)))
    const needed = distinct(open.flatMap(({ logsNeeded = [] }) => logsNeeded))
    const named = lost.filter((member) => !isUnnamed(member))
    return open.length > 0 ? t.advice(mentions(named.length > 0 ? named : lost), names(needed)) : ''
  }

  return { mention, clock, row, finding, notes, advice }
}

export function describeInversion(
  { effect, cause, earlyMs }: Inversion,
  { members, events }: Incident,
  { logFindings }: Messages,
): string {
  const writerOf = (event: number): string => members[(events[event] as LoggedEvent).observer]?.name ?? ''
  return logFindings.inversion(writerOf(effect), writerOf(cause), earlyMs)
}

/** Says what is open, and where. The page and the command each add their own way to answer. */
export function describeDoubt(doubt: TimeDoubt, { logFindings: { doubts } }: Messages): string {
  const place = `${doubt.line.file}:${doubt.line.number}`
  if ('gapMs' in doubt) return doubts[doubt.kind](place, doubt.behind, doubt.ahead, doubt.gapMs)
  if (doubt.kind === 'zone-gap') return doubts.zoneGap(place, doubt.aheadMinutes * 60_000)
  if (doubt.kind === 'skew') return doubts.skew(place, doubt.clocks)
  if (doubt.kind !== 'zone' && doubt.kind !== 'zone-name') return doubts[doubt.kind](place)
  const fitting =
    doubt.fittingMinutes === undefined ? undefined : `UTC${spellZoneOffset(doubt.fittingMinutes)}`
  return doubt.kind === 'zone'
    ? doubts.zone(place, fitting)
    : doubts.zoneName(place, doubt.names.join(), fitting)
}

export function describeRefusal(refusal: LogRefusal, { logFindings }: Messages): string {
  const { errors } = logFindings
  switch (refusal.code) {
    case 'too-large':
    case 'too-many-members':
    case 'too-many-events':
      return errors[refusal.code](refusal.maximum)
    case 'line-too-long':
      return errors[refusal.code](refusal.file, refusal.maximum)
    case 'garbled-name':
    case 'cut-line':
    case 'wrapped-line':
    case 'mail-source':
    case 'unread-date':
    case 'binary-match':
      return errors[refusal.code](refusal.file, refusal.line)
    case 'nested-records':
      return errors[refusal.code](refusal.file, refusal.line, refusal.filter)
    case 'no-times':
      return errors[refusal.code](refusal.lines)
    case 'no-events': {
      const system = refusal.system && LOG_SYSTEMS[refusal.system]
      const reason = system ? errors[refusal.code](system.name, system.logLevel) : errors.unknownSystem
      return refusal.skipped.length > 0 ? `${logFindings.skipped(refusal.skipped)} ${reason}` : reason
    }
    default:
      return errors[refusal.code](refusal.file)
  }
}
