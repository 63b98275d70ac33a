/** Checks findings against an incident's cause and against the raw lines, which it reads without the product's parser. */
import type { Cause } from '../../../../src/features/logs/findings/finding.ts'
import { diagnose } from '../../../../src/features/logs/findings/findings.ts'
import { buildIncident } from '../../../../src/features/logs/incident.ts'
import { readLogs } from '../../../../src/features/logs/read.ts'
import { textFile } from '../../../support/text-file.ts'
import { ACCUSATION, type Excerpt, faultyHosts, type KnownIncident, SYMPTOM, timeOf } from './incidents.ts'

/** The causes whose wording covers the true one. */
const COVERED_BY: Record<KnownIncident['cause'], Cause[]> = {
  healthy: [],
  crash: ['crash'],
  'two-crashes': ['crash', 'restart'],
  'two-pauses': ['pause'],
  'short-pause': ['pause'],
  'long-pause': ['pause'],
  leave: ['shutdown'],
  'rolling-restart': ['shutdown', 'restart'],
  partition: ['partition'],
  'one-way': ['one-way', 'cut-off'],
  'udp-blocked': ['udp-blocked'],
  'slow-accuser': ['pause'],
}

/** A probe that was under way ends within this time. */
const LAG_MS = 2000

export async function judge(known: KnownIncident, { logs, files }: Excerpt) {
  const hostsById = Object.entries(known.logs).flatMap(([host, lines]) => {
    const id = /I'm (\w{40})/.exec(lines.join('\n'))?.[1]
    return id ? [[id, host]] : []
  })
  const hosts = new Map(hostsById)
  const withHosts = (text) => text.replace(/\b\w{40}\b/g, (id) => hosts.get(id) ?? id)
  const lines = Object.entries(logs).flatMap(([host, own]) =>
    own.map((text) => ({ host, text: withHosts(text), timeMs: timeOf(text) })),
  )
  const findings = await findingsIn(files, (name) => /web-\d+/.exec(withHosts(name))?.[0] ?? name)
  const faulty = faultyHosts(known)
  const isAtFault = (hosts) => hosts.some((host) => faulty.includes(host))
  const isTrue = (cause) => COVERED_BY[known.cause].includes(cause)
  // The text names a cause if it is the only one left. Doubting an accuser counts too, as naming the faulty host.
  const named = findings.filter(({ kind, causes }) => causes.length === 1 || kind === 'accuses-many')
  const isRight = ({ kind, members, others, causes }) => {
    if (kind === 'accuses-many') return isAtFault(members) && !known.cause.startsWith('two-')
    if (kind === 'split') return isTrue('partition') && isAtFault(members) !== isAtFault(others)
    // An input without host names can only blame its file.
    return isTrue(causes[0]) && members.every((host) => faulty.includes(host) || !(host in known.logs))
  }
  const [first] = findings
  return {
    findings,
    namesCause: named.length > 0,
    namesWrongCause: !named.every(isRight),
    includesCause:
      first === undefined
        ? known.cause === 'healthy'
        : first.causes.some(isTrue) && (isAtFault(first.members) || first.kind === 'split'),
    isAllClear: first === undefined && lines.some(({ text }) => ACCUSATION.test(text)),
    isContradicted: findings.some((finding) =>
      isContradicted(finding, lines, !('all.log' in files) || / \| /.test(files['all.log'])),
    ),
    asksForSuppliedLog: findings.some(({ logsNeeded }) => logsNeeded.some((host) => `${host}.log` in files)),
    blamesHealthy: findings.some(
      ({ members, causes }) =>
        members.some((host) => host in known.logs) &&
        !isAtFault(members) &&
        !causes.includes('others') &&
        !causes.includes('partition'),
    ),
  }
}

async function findingsIn(files, hostOf) {
  const read = await readLogs(Object.entries(files).map(([name, text]) => textFile(name, text)))
  if (!read.ok) return []
  const { incident, summary } = buildIncident(read.value)
  const hosts = (members) => members.map((member) => hostOf(incident.members[member].name))
  return diagnose(incident, summary).findings.map((one) => ({
    ...one,
    members: hosts(one.members),
    others: hosts(one.others),
    logsNeeded: hosts(one.logsNeeded ?? []),
  }))
}

/** Whether a line denies what the finding states. `hasWriters` is false if the input does not say who wrote a line. */
function isContradicted({ kind, members, others, causes, outcome }, lines, hasWriters) {
  const [member] = members
  const matching = (source) => {
    const pattern = new RegExp(source)
    return lines.filter(({ text }) => pattern.test(text))
  }
  const verdicts = matching(`(Marking( node)?|Failed:|about) ${member}\\b`)
  const accusations = [...verdicts, ...matching(`Suspect ${member} `)]
  const lastMs = Math.max(...accusations.map(({ timeMs }) => timeMs))
  const written = lines.filter(({ host }) => hasWriters && host === member)
  // Only its "I'm" line ties a Redis log to the id that the others use.
  const own = written.some(({ text }) => /I'm|\[[A-Z]+\]/.test(text)) ? written : []
  const departs = (host) =>
    matching(`MemberLeave: ${host} `).length > 0 ||
    matching('requested shutdown').some((line) => hasWriters && line.host === host)
  const signsOfLife = [
    ...matching(`(MemberJoin:|Clear FAIL state for node) ${member}\\b`),
    ...own.filter(({ text }) => SYMPTOM.test(text) || /I'm|starting/.test(text)),
  ]
  if (causes.includes('crash') && (departs(member) || signsOfLife.some(({ timeMs }) => timeMs > lastMs)))
    return true
  if (outcome === 'restarted' && departs(member)) return true
  if (outcome === 'refuted' && verdicts.length > 0) return true
  if (outcome === 'back' && !signsOfLife.some(({ timeMs }) => timeMs >= lastMs - LAG_MS)) return true
  if (kind === 'flapping' && departs(member)) return true
  if (kind === 'planned') return hasWriters && !members.every(departs)
  if (kind !== 'accuses-many' || !hasWriters) return false
  return others.some((other) => matching(`Suspect ${other} `).some(({ host }) => host !== member))
}
