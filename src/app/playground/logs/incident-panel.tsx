/** The summary of imported logs, their outages, and the findings with their evidence. */
import './incident-panel.css'
import { useMemo, useState } from 'react'
import { createDescriber, type Describer } from '../../../interop/logs/describe.ts'
import { diagnose, type Finding } from '../../../interop/logs/findings.ts'
import { scenarioFor } from '../../../interop/logs/scenario.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { useRun } from '../../../model/use-run.ts'
import type { Replay } from '../../../session/incident/replay.ts'
import type { Session, SessionProps } from '../../../session/session.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { useMessages } from '../../../ui/messages.ts'
import { WholeNames } from '../../../views/events/event-row.tsx'
import { openHypothesis, simulatedFinding } from '../../notices/simulated-finding.ts'
import { LoggedEventItem } from '../replay/event-item.tsx'
import { ImportSummary } from './import-summary.tsx'
import { importOf } from './imported-logs.ts'
import { OutageTable } from './outage-table.tsx'
import { withoutRepeats } from './summarize.ts'

export function IncidentPanel({ run }: SessionProps) {
  const replay = useRun(run, (state) => state.replay)
  return replay && <Diagnosis run={run} replay={replay} />
}

/** How many findings are listed at a time. */
const FINDINGS_PAGE = 10

function Diagnosis({ run, replay }: SessionProps & { readonly replay: Replay }) {
  const t = useMessages()
  const { logs } = t
  const { incident, shortNames } = replay
  const { outages, findings } = useMemo(() => importOf(incident) ?? diagnose(incident), [incident])
  const describe = useMemo(
    () => createDescriber(incident, t, (member) => shortNames[member] ?? ''),
    [incident, t, shortNames],
  )
  const advice = useMemo(() => describe.advice(findings), [describe, findings])
  const [shown, setShown] = useState(FINDINGS_PAGE)
  return (
    <div className="incident-panel">
      <ImportSummary run={run} replay={replay} />
      <OutageTable replay={replay} describe={describe} outages={outages} />
      <section aria-label={logs.findings}>
        <h2>{logs.findings}</h2>
        <p className="hint">{findings.length > 0 ? logs.hypotheses : logs.noFindings}</p>
        <ol>
          {findings.slice(0, shown).map((finding) => (
            <FindingCard
              key={`${finding.kind} ${finding.members} ${finding.evidence[0]}`}
              run={run}
              replay={replay}
              describe={describe}
              finding={finding}
            />
          ))}
        </ol>
        {shown < findings.length && (
          <button type="button" className="quiet" onClick={() => setShown(shown + FINDINGS_PAGE)}>
            {logs.showMore(findings.length - shown)}
          </button>
        )}
        {advice && (
          <p className="hint finding-advice">
            <WholeNames text={advice} />
          </p>
        )}
      </section>
    </div>
  )
}

interface CardProps {
  readonly run: Session
  readonly replay: Replay
  readonly describe: Describer
  readonly finding: Finding
}

/** How many events of the evidence are listed at a time. */
const PAGE = 20

function FindingCard({ run, replay, describe, finding }: CardProps) {
  const t = useMessages()
  const { incident, shortNames } = replay
  const { members } = finding
  const evidence = useMemo(() => withoutRepeats(incident, finding.evidence), [incident, finding])
  const [shown, setShown] = useState(0)
  const { title, hypothesis } = useMemo(() => describe.finding(finding), [describe, finding])
  const scenario = useMemo(() => scenarioFor(incident, finding, run.registry), [incident, finding, run])
  const simulate = async (simulated: Scenario): Promise<void> => {
    if (!(await openHypothesis(run, simulated))) return
    const [member = 0] = members
    const isMapped = simulated.nodes >= incident.members.length
    const standsFor = isMapped ? t.logs.standsFor(nodeName(member), shortNames[member] ?? '') : ''
    run.viewState.set({ caption: `${t.logs.simulated}${standsFor}`, ...(isMapped && { focus: member }) })
    simulatedFinding.set({ title, caption: run.viewState.get().caption })
    // Start a round before the fault, since nothing happens until then.
    await run.controls.seek(Math.max(0, (simulated.actions[0]?.at ?? 0) - simulated.params.ticksPerRound))
    run.controls.play()
  }
  return (
    <li className="finding">
      <h3>
        <WholeNames text={title} />
      </h3>
      <p className="hint">
        <WholeNames text={hypothesis} />
      </p>
      <details onToggle={({ currentTarget }) => setShown(currentTarget.open ? PAGE : 0)}>
        <summary>{t.logs.evidence(evidence.length)}</summary>
        <ol>
          {evidence.slice(0, shown).map((index) => (
            <LoggedEventItem key={index} replay={replay} index={index} />
          ))}
        </ol>
        {shown < evidence.length && (
          <button type="button" className="quiet" onClick={() => setShown(shown + PAGE)}>
            {t.logs.showMore(evidence.length - shown)}
          </button>
        )}
      </details>
      {scenario && (
        <button type="button" onClick={() => void simulate(scenario)}>
          {t.logs.simulate}
        </button>
      )}
    </li>
  )
}
