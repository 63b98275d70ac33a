import '../../ui/table.css'
import './spread.css'
import { SUSPECT } from '../../core/belief.ts'
import { detectsFailures } from '../../core/protocol.ts'
import type { Run } from '../../run/run.ts'
import { historyOf } from '../../trace/questions/history.ts'
import { outagesAt } from '../../trace/questions/outages.ts'
import { useWidth } from '../../ui/use-width.ts'
import { paceOf } from '../moment.ts'
import { useRefresh } from '../use-refresh.ts'
import { BelievedSection } from './believed-section.tsx'
import { CurveSection } from './curve-section.tsx'
import { OutagesSection } from './outages-section.tsx'
import { RatesSection } from './rates-section.tsx'

interface Props {
  readonly run: Run
}

/** More rounds than these are too many for the width of a chart. */
const MOST_ROUNDS = 80

/** How a stamp spreads, beside what arithmetic expects; what that costs; and who noticed which outage when. */
export function SpreadView({ run }: Props) {
  useRefresh(run)
  const [ref, width] = useWidth<HTMLDivElement>()
  const { trace, frame } = run
  const pace = paceOf(run)
  const late = historyOf(trace, Math.floor(frame.tick / trace.ticksPerRound)).slice(-MOST_ROUNDS)
  return (
    <div className="spread" ref={ref}>
      <CurveSection run={run} width={width} />
      {width > 0 && (
        <>
          {detectsFailures(run.protocol) && (
            <OutagesSection
              outages={outagesAt(trace, frame.tick)}
              pace={pace}
              tick={frame.tick}
              width={width}
              suspects={run.protocol.beliefs.includes(SUSPECT)}
            />
          )}
          <BelievedSection rounds={late} roundMs={pace.roundMs} nodes={trace.nodes} width={width} />
          <RatesSection rounds={late} roundMs={pace.roundMs} width={width} />
        </>
      )}
    </div>
  )
}
