import { comparedFigures } from '../../model/figures/compared.ts'
import { useLive } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { detectsFailures } from '../../sim/core/protocol.ts'
import { useMessages } from '../../ui/messages.ts'
import { FigureList } from '../panel/figure-list.tsx'

/** The figures above one run's picture. Their notes share one line, so that the picture stays in place. */
export function RunFigures({ run }: RunProps) {
  const figures = comparedFigures(useLive(run), useMessages())
  return (
    <div className="run-figures">
      <dl>
        <FigureList figures={figures.map((figure) => ({ ...figure, notes: [] }))} />
      </dl>
      {detectsFailures(run.protocol) && (
        <p>
          <span>{figures.flatMap(({ notes = [] }) => notes).join(' · ')}</span>
        </p>
      )}
    </div>
  )
}
