import type { Scenario } from '../../core/scenario.ts'
import { LOSS } from '../../core/steady-loss.ts'
import type { Run } from '../../run/run.ts'
import type { Difference } from '../../run/twin/difference.ts'
import { useMessages } from '../../ui/words.ts'
import { useRun } from '../use-run.ts'
import { compareWith } from './begin.ts'
import { ChangeForm } from './change-form.tsx'
import { describeDifference } from './change-words.ts'

interface Props {
  readonly run: Run
  /** Called after a difference has been selected. */
  close(): void
}

const NOTHING: Difference = { changes: [], without: [], also: [] }

/** Offers common differences as buttons, and a form for the rest. */
export function ChangePicker({ run, close }: Props) {
  const words = useMessages()
  const scenario = useRun(run, (state) => state.scenario)
  return (
    <div className="compare-start">
      <h2>{words.compare.try}</h2>
      <ul>
        {suggestedDifferences(scenario, run).map((difference) => {
          const name = describeDifference(difference, run, words)
          return (
            <li key={name}>
              <button
                type="button"
                onClick={() => {
                  void compareWith(run, difference)
                  close()
                }}
              >
                {name}
              </button>
            </li>
          )
        })}
      </ul>
      <ChangeForm run={run} close={close} />
    </div>
  )
}

/** The differences that a class asks about first: seed, fanout, message loss, another protocol, no faults. */
function suggestedDifferences(
  { seed, params, protocol, actions }: Scenario,
  run: Run,
): readonly Difference[] {
  const { fanout } = params
  const rival = run.registry.protocols.find(
    ({ name }) => name === (protocol === 'swim' ? 'timestamps' : 'swim'),
  )
  return [
    { ...NOTHING, changes: [{ name: 'seed', value: seed + 1 }] },
    ...(typeof fanout === 'number' ? [{ ...NOTHING, changes: [{ name: 'fanout', value: fanout + 1 }] }] : []),
    { ...NOTHING, changes: [{ name: LOSS.name, value: 20 }] },
    ...(rival ? [{ ...NOTHING, changes: [{ name: 'protocol', value: rival.name }] }] : []),
    ...(actions.length > 0 ? [{ ...NOTHING, without: actions }] : []),
  ]
}
