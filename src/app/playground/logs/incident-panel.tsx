/** The summary of imported logs, and the findings with their evidence. */
import './incident-panel.css'
import { useMemo, useState } from 'react'
import { describeFinding } from '../../../interop/logs/describe.ts'
import { type Finding, findingsOf } from '../../../interop/logs/findings.ts'
import { scenarioFor } from '../../../interop/logs/scenario.ts'
import { nodeName } from '../../../locales/node-name.ts'
import type { Replay } from '../../../session/incident/replay.ts'
import type { Session, SessionProps } from '../../../session/session.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { useMessages } from '../../../ui/messages.ts'
import { WholeNames } from '../../../views/events/event-row.tsx'
import { useRun } from '../../../views/use-run.ts'
import { openHypothesis, simulatedFinding } from '../../notices/simulated-finding.ts'
import { LoggedEventItem } from '../replay/event-item.tsx'
import { ImportSummary } from './import-summary.tsx'
import { importOf } from './imported-logs.ts'
import { withoutRepeats } from './summarize.ts'

export function IncidentPanel({ run }: SessionProps) {
  const { logs } = useMessages()
  const replay = useRun(run, (state) => state.replay)
  const findings = useMemo(
    () => (replay ? (importOf(replay.incident)?.findings ?? findingsOf(replay.incident)) : []),
    [replay],
  )
  if (replay === null) return null
  return (
    <div className="incident-panel">
      <ImportSummary run={run} replay={replay} />
      <section aria-label={logs.findings}>
        <p className="hint">{findings.length > 0 ? logs.hypotheses : logs.noFindings}</p>
        <ol>
          {findings.map((finding) => (
            <FindingCard
              key={`${finding.kind} ${finding.members}`}
              run={run}
              replay={replay}
              finding={finding}
            />
          ))}
        </ol>
      </section>
    </div>
  )
}

interface CardProps {
  readonly run: Session
  readonly replay: Replay
  readonly finding: Finding
}

/** How many events of the evidence are listed at a time. */
const PAGE = 20

function FindingCard({ run, replay, finding }: CardProps) {
  const t = useMessages()
  const { incident, shortNames } = replay
  const { members } = finding
  const evidence = useMemo(() => withoutRepeats(incident, finding.evidence), [incident, finding])
  const [shown, setShown] = useState(0)
  const { title, hypothesis } = describeFinding(finding, incident, t, (member) => shortNames[member] ?? '')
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
