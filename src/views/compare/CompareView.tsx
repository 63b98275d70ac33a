import './compare.css'
import { useState } from 'react'
import type { Run } from '../../run/run.ts'
import { useWords } from '../../ui/words.ts'
import { useRun } from '../use-run.ts'
import { differenceInWords } from './change-words.ts'
import { Controls } from './controls.tsx'
import { Difference } from './difference.tsx'
import { Pair } from './pair.tsx'
import { Parting } from './parting.tsx'
import { pictureOf } from './pictures.ts'
import { Start } from './start.tsx'
import { MOST_NODES } from './twin-keeper.ts'
import { useTwin } from './use-twin.ts'

interface Props {
  readonly run: Run
}

/** Shows the run next to its twin. */
export function CompareView({ run }: Props) {
  const words = useWords()
  const { comparison, twin, problem } = useTwin(run)
  const isTooLarge = useRun(run, (state) => state.scenario.nodes > MOST_NODES)
  const [isChoosing, setChoosing] = useState(false)
  const endChoosing = (): void => setChoosing(false)
  if (isTooLarge) return <p className="note compare">{words.compare.tooLarge(MOST_NODES)}</p>
  return (
    <div className="compare">
      {comparison ? (
        <Controls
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
      {(comparison === null || isChoosing) && <Start run={run} close={endChoosing} />}
      {twin && comparison && (
        <>
          <Parting run={run} twin={twin} />
          <Pair
            run={run}
            twin={twin}
            picture={pictureOf(comparison.picture)}
            heading={differenceInWords(comparison, run, words)}
          />
          <Difference run={run} twin={twin} comparison={comparison} />
        </>
      )}
    </div>
  )
}
