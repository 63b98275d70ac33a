import './compare.css'
import { useState } from 'react'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { useRun } from '../use-run.ts'
import { describeDifference } from './change-words.ts'
import { CompareControls } from './controls.tsx'
import { MetricsTable } from './difference.tsx'
import { SideBySide } from './pair.tsx'
import { DivergenceSummary } from './parting.tsx'
import { comparableViewByName } from './pictures.ts'
import { ChangePicker } from './start.tsx'
import { MAX_COMPARED_NODES } from './twin-keeper.ts'
import { useTwin } from './use-twin.ts'

interface Props {
  readonly run: Run
}

/** Shows the run next to its twin. */
export function CompareView({ run }: Props) {
  const words = useMessages()
  const { comparison, twin, problem } = useTwin(run)
  const isTooLarge = useRun(run, (state) => state.scenario.nodes > MAX_COMPARED_NODES)
  const [isChoosing, setChoosing] = useState(false)
  const endChoosing = (): void => setChoosing(false)
  if (isTooLarge) return <p className="note compare">{words.compare.tooLarge(MAX_COMPARED_NODES)}</p>
  return (
    <div className="compare">
      {comparison ? (
        <CompareControls
          run={run}
          comparison={comparison}
          isChoosing={isChoosing}
          choose={() => setChoosing(!isChoosing)}
        />
      ) : (
        <p className="note">{words.compare.lead}</p>
      )}
      {problem && (
        <p className="refused" role="alert">
          {words.problems[problem.code](problem.values)}
        </p>
      )}
      {(comparison === null || isChoosing) && <ChangePicker run={run} close={endChoosing} />}
      {twin && comparison && (
        <>
          <DivergenceSummary run={run} twin={twin} />
          <SideBySide
            run={run}
            twin={twin}
            picture={comparableViewByName(comparison.picture)}
            heading={describeDifference(comparison, run, words)}
          />
          <MetricsTable run={run} twin={twin} comparison={comparison} />
        </>
      )}
    </div>
  )
}
