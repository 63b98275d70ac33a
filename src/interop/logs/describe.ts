/** Findings, clock problems and refusals as text, so that the page and the command say the same. */
import type { enLogFindings } from '../../locales/en/log-findings.ts'
import type { Incident, LoggedEvent } from '../../sim/trace/incident.ts'
import type { LogRefusal } from './errors.ts'
import type { Finding } from './findings.ts'
import type { Inversion } from './inversions.ts'
import { LOG_SYSTEMS } from './systems.ts'

type Messages = ReturnType<typeof enLogFindings>

export function describeFinding(
  finding: Finding,
  { members }: Incident,
  { logFindings }: Messages,
  nameOf = (member: number): string => members[member]?.name ?? '',
): { readonly title: string; readonly hypothesis: string } {
  const names = (list: readonly number[]): string => logFindings.names(list.map(nameOf))
  const hearsay = new Set(finding.hearsay)
  const others = finding.others.filter((member) => !hearsay.has(member))
  const [title, hypothesis] = logFindings.kinds[finding.kind]({
    ...finding,
    who: names(finding.members),
    others: names(others),
    hearsay: hearsay.size > 0 ? names([...hearsay]) : '',
    lostWith: names(finding.lostWith ?? []),
    otherCount: others.length,
    allOthers: names(finding.others),
  })
  const unnamed = finding.members.filter((member) => members[member]?.unnamed)
  const { kind, causes, logsNeeded = [] } = finding
  const isOpen = logsNeeded.length === 0 && causes.length > 1 && causes.includes('pause')
  const advice = [
    logsNeeded.length > 0 && logFindings.logsNeeded(names(logsNeeded), kind),
    isOpen && logFindings.systemLog(names(finding.members)),
    unnamed.length > 0 && kind.startsWith('accuse') && logFindings.mayBeMerged(names(unnamed)),
  ]
  return { title, hypothesis: logFindings.sentences([hypothesis, ...advice]) }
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
