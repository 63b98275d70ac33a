/** The button that opens a simulation of an outage or a finding beside the user's run. */
import { useMemo } from 'react'
import { usePage } from '../../../app/page.ts'
import { nodeName } from '../../../locales/node-name.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { useMessages } from '../../../ui/messages.ts'
import { type Hypothesis, scenarioFor } from '../scenario.ts'
import type { ReplayProps } from './replay/use-replay.ts'

interface Props extends ReplayProps {
  readonly hypothesis: Hypothesis
  /** Says what is simulated. */
  readonly title: string
}

/** Renders nothing if the simulator has no such fault. */
export function SimulateButton({ replay: { incident, shortNames }, hypothesis, title }: Props) {
  const { run } = usePage()
  const { logs } = useMessages()
  const scenario = useMemo(() => scenarioFor(incident, hypothesis, run.registry), [incident, hypothesis, run])
  const simulate = async (simulated: Scenario): Promise<void> => {
    const [member = 0] = hypothesis.members
    const isMapped = simulated.nodes >= incident.members.length
    // The caption goes into the address, so only the visit's name may mention a real host.
    const name = isMapped ? logs.standsFor(title, nodeName(member), shortNames[member] ?? '') : title
    if (!(await run.visit({ kind: 'finding', name, scenario: simulated }))) return
    run.viewState.set({ caption: logs.simulated })
    if (isMapped) run.viewState.dispatch({ type: 'highlight', member })
    // Start a round before the fault, since nothing happens until then.
    await run.controls.seek(Math.max(0, (simulated.actions[0]?.at ?? 0) - simulated.params.ticksPerRound))
    run.controls.play()
  }
  return (
    scenario && (
      <button type="button" className="simulate" title={title} onClick={() => void simulate(scenario)}>
        {logs.simulate}
      </button>
    )
  )
}
