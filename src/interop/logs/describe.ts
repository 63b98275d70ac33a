/** Outages, findings, clock problems and refusals as text, so that the page and the command say the same. */
import type { enLogFindings } from '../../locales/en/log-findings.ts'
import type { Incident, LoggedEvent } from '../../sim/trace/incident.ts'
import { distinct, groupBy } from './accusations.ts'
import type { LogRefusal } from './errors.ts'
import type { Finding } from './findings.ts'
import type { Inversion } from './inversions.ts'
import { longestFew, longestOf, type Row } from './outage-table.ts'
import type { Outage } from './outages.ts'
import { LOG_SYSTEMS } from './systems.ts'

type Messages = ReturnType<typeof enLogFindings>

/** The cells of a row in the table of outages. */
type RowText = Readonly<Record<'member' | 'began' | 'lasted' | 'worst' | 'reporters' | 'ended', string>>

export interface Describer {
  /** A member as the subject of a sentence. A file's name only stands for its writer. */
  subject(member: number): string
  row(row: Row): RowText
  finding(finding: Finding): { readonly title: string; readonly hypothesis: string }
  /** How to tell the causes apart, for all findings together. Empty if none leaves that open. */
  advice(findings: readonly Finding[]): string
}

/** A finding gives the times of at most so many further outages. */
const MAX_TIMES = 3
const WORST_FIRST = ['dead', 'suspect', 'left'] as const

export function createDescriber(
  { members, events, undated }: Incident,
  { logFindings: t }: Messages,
  nameOf = (member: number): string => members[member]?.name ?? '',
): Describer {
  // biome-ignore lint/style/noRestrictedGlobals: it formats a logged time, not the current one.
  const isoOf = (timeMs = 0): string => new Date(timeMs).toISOString()
  const spansDays =
    !undated && isoOf(events[0]?.timeMs).slice(0, 10) !== isoOf(events.at(-1)?.timeMs).slice(0, 10)
  function clock(timeMs: number): string {
    const [, month, day, time = ''] = isoOf(timeMs).split(/[-T.]/)
    return spansDays ? t.dated(Number(month), Number(day), time) : time
  }
  const subject = (member: number): string => {
    const { unnamed, merged = false } = members[member] ?? {}
    return unnamed ? t.writerOf(nameOf(member), merged) : nameOf(member)
  }
  const names = (list: readonly number[]): string => t.names(list.map(nameOf))
  const subjects = (list: readonly number[]): string => t.names(list.map(subject))
  const storyOf = (outage: Outage) => ({ ...outage, who: subject(outage.member), at: clock(outage.startMs) })

  function row(outages: Row): RowText {
    const longest = longestOf(outages)
    const involved = distinct(outages.map(({ member }) => member))
    const endings = [...groupBy(outages, ({ ending }) => ending)].sort(([, a], [, b]) => b.length - a.length)
    const { table } = t
    return {
      member: table.member(subject(longest.member), involved.length, outages.length),
      began: clock((outages[0] as Outage).startMs),
      lasted: table.lasted(longest, outages.length > 1),
      worst: table.worst(
        WORST_FIRST.find((worst) => outages.some((outage) => outage.worst === worst)) ?? 'left',
        outages.every(({ isPlanned }) => isPlanned),
      ),
      reporters: names(distinct(outages.flatMap(({ reporters }) => reporters))),
      ended: table.ended(endings.map(([ending, own]) => [ending, own.length])),
    }
  }

  function finding(found: Finding): { title: string; hypothesis: string } {
    const { outages, kind } = found
    const lines = found.evidence.map((event) => events[event] as LoggedEvent)
    const timeOf = (test: (event: LoggedEvent) => boolean): string | undefined => {
      const line = lines.find(test)
      return line && clock(line.timeMs)
    }
    const longest = outages.length > 0 ? longestOf(outages) : undefined
    // The page has a copy of the main outage.
    const main = outages.find(({ evidence }) => evidence[0] === found.mainOutage?.evidence[0]) ?? longest
    const worst = main?.worst === 'dead' ? main : outages.find((outage) => outage.worst === 'dead')
    const told = [...new Set([main, longest, worst])].filter((outage) => outage !== undefined)
    const untold = outages.filter((outage) => !told.includes(outage))
    const ofOutages = new Set(outages.flatMap(({ evidence }) => evidence))
    const warnings = found.evidence.filter((event) => !ofOutages.has(event))
    const hearsay = new Set(found.hearsay)
    const others = found.others.filter((member) => !hearsay.has(member))
    const [title, hypothesis] = t.kinds[kind]({
      ...found,
      who: subjects(found.members),
      memberCount: found.members.length,
      others: names(others),
      otherCount: others.length,
      hearsay: hearsay.size > 0 ? names([...hearsay]) : '',
      lostWith: names(found.lostWith ?? []),
      at: clock(outages[0]?.startMs ?? lines[0]?.timeMs ?? 0),
      warnings: {
        count: warnings.length,
        from: clock(events[warnings[0] ?? 0]?.timeMs ?? 0),
        to: clock(events[warnings.at(-1) ?? 0]?.timeMs ?? 0),
      },
      count: outages.length,
      restarts: outages.filter(({ ending }) => ending === 'restarted').length,
      starts: outages.reduce((sum, { restarts }) => sum + restarts, 0),
      longest: longest && storyOf(longest),
      told: told.map(storyOf),
      untold: longestFew(untold, MAX_TIMES).map(storyOf),
      processes: new Set(lines.flatMap(({ process }) => process ?? [])).size,
      isSameProcess: lines.some(({ detail }) => detail === 'same-process'),
      demotedAt: timeOf((line) => line.kind === 'demoted'),
      leavingAt: timeOf((line) => line.kind === 'leaving'),
      outvotedAt: timeOf(({ detail }) => detail === 'outvoted'),
      isNewcomer: warnings.some((event) => events[event]?.kind !== 'conflict'),
    })
    const unnamed = found.members.filter((member) => members[member]?.unnamed && !members[member].merged)
    const mayBeMerged = unnamed.length > 0 && kind.startsWith('accuse') && t.mayBeMerged(names(unnamed))
    return { title: t.capitalize(title), hypothesis: t.sentences([hypothesis, mayBeMerged]) }
  }

  function advice(findings: readonly Finding[]): string {
    const open = findings.filter(({ causes }) => causes.length > 1 && causes.includes('pause'))
    const needed = [...new Set(open.flatMap(({ logsNeeded = [] }) => logsNeeded))]
    return open.length > 0 ? t.advice(names(needed)) : ''
  }

  return { subject, row, finding, advice }
}

export function describeInversion(
  { effect, cause, earlyMs }: Inversion,
  { members, events }: Incident,
  { logFindings }: Messages,
): string {
  const writerOf = (event: number): string => members[(events[event] as LoggedEvent).observer]?.name ?? ''
  return logFindings.inversion(writerOf(effect), writerOf(cause), earlyMs)
}

export function describeRefusal(refusal: LogRefusal, { logFindings: { errors } }: Messages): string {
  switch (refusal.code) {
    case 'too-large':
    case 'too-many-members':
    case 'too-many-events':
      return errors[refusal.code](refusal.maximum)
    case 'line-too-long':
      return errors[refusal.code](refusal.file, refusal.maximum)
    case 'no-times':
      return errors[refusal.code](refusal.lines)
    case 'no-events': {
      if (refusal.system === undefined) return errors.unknownSystem
      const { name, logLevel } = LOG_SYSTEMS[refusal.system]
      return errors[refusal.code](name, logLevel)
    }
    default:
      return errors[refusal.code](refusal.file)
  }
}
