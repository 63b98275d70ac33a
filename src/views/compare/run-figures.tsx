import { comparedFigures } from '../../model/figures/compared.ts'
import type { Race } from '../../model/race/race.ts'
import type { LiveProps } from '../../session/session.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { useMessages } from '../../ui/messages.ts'
import { FigureList } from '../panel/figure-list.tsx'

interface Props extends LiveProps {
  readonly race: Race | null
  readonly side: 0 | 1
}

/** The figures above one run's picture. Their notes share one line, so that the picture stays in place. */
export function RunFigures({ run, race, side }: Props) {
  const figures = comparedFigures(run, race, side, useMessages())
  return (
    <div className="run-figures" data-hold>
      <dl>
        <FigureList figures={figures.map((figure) => ({ ...figure, notes: [] }))} />
      </dl>
      {detectsFailures(run.protocol) && (
        <p>
          <span className="notes">{figures.flatMap(({ notes = [] }) => notes).join(' · ')}</span>
        </p>
      )}
    </div>
  )
}
