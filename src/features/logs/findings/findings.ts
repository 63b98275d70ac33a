/** Groups the outages and the warnings into findings. No outage is in more than one finding. */

import { distinct, groupBy } from '../../../sim/core/lists.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import type { Summary } from '../incident.ts'
import { evidenceIn, type Indexed, indexEvents } from './accusations.ts'
import { type Case, evidenceOf } from './cases.ts'
import { FINDING_KINDS, type Finding } from './finding.ts'
import { memberFinding } from './member-finding.ts'
import { longestOf } from './outage-rows.ts'
import { lengthOf, type Outage, outagesOf } from './outages.ts'
import { accuserFindings, togetherFindings } from './shared-causes.ts'
import { splitFindings } from './split.ts'
import { warningFindings } from './warnings.ts'

export type { Finding } from './finding.ts'

export interface Diagnosis {
  readonly outages: readonly Outage[]
  /** The longest outage first, then warnings without one, and planned departures last. */
  readonly findings: readonly Finding[]
}

export function diagnose(incident: Incident, summary?: Summary): Diagnosis {
  const events = indexEvents(incident)
  const outages = outagesOf(incident, events)
  const evidence = evidenceOf(incident, events, outages, summary?.hasAnonymousFile)
  // Each rule removes the outages that it explains from `open`. Rules about several members run first, and whatever
  // remains is grouped by member.
  const open = new Set(evidence.cases)
  const splits = splitFindings(open, evidence)
  const unsplit = new Set(open)
  const specific = [...warningFindings(open, evidence), ...accuserFindings(open, evidence)]
  const unexplained = new Set(open)
  const together = togetherFindings(open, evidence)
  const mayBeCompany = (one: Case): boolean => unexplained.has(one) || !unsplit.has(one)
  const own = [...groupBy([...open], ({ outage }) => outage.member).values()].map((cases) =>
    memberFinding(cases, evidence, mayBeCompany),
  )
  const findings = [...longestFirst([...splits, ...specific, ...together, ...own]), ...planned(outages)]
  return { outages, findings: findings.length > 0 ? findings : clusterDown(events) }
}

function longestFirst(findings: readonly Finding[]): Finding[] {
  return findings
    .map((finding) => ({
      finding,
      length: finding.outages.length > 0 ? lengthOf(longestOf(finding.outages)) : -1,
      kind: FINDING_KINDS.indexOf(finding.kind),
      first: finding.evidence[0] ?? 0,
    }))
    .sort((a, b) => b.length - a.length || a.kind - b.kind || a.first - b.first)
    .map(({ finding }) => finding)
}

/** Returns one finding for all planned departures. */
function planned(all: readonly Outage[]): Finding[] {
  const outages = all.filter(({ isPlanned }) => isPlanned)
  if (outages.length === 0) return []
  const members = distinct(outages.map(({ member }) => member))
  const evidence = distinct(outages.flatMap((outage) => outage.evidence))
  return [{ kind: 'planned', members, others: [], causes: ['shutdown'], outages, evidence }]
}

/**
 * The finding for logs without an outage. A Redis node in a minority marks nobody as failed, and only logs the cluster
 * down.
 */
function clusterDown(events: readonly Indexed[]): Finding[] {
  const reports = events.filter(({ kind }) => kind === 'cluster-down')
  if (reports.length === 0) return []
  const members = distinct(reports.map(({ observer }) => observer))
  const evidence = evidenceIn(reports)
  return [{ kind: 'cluster-down', members, others: [], causes: ['cut-off', 'others'], outages: [], evidence }]
}
