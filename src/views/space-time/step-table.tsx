import '../../ui/table.css'
import type { RefObject } from 'react'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { furthestTickShown } from '../news/seen-news.ts'
import { useRefresh } from '../use-refresh.ts'
import { useViewState } from '../use-run.ts'
import { diagramContent } from './content.ts'
import type { SpaceTimeRenderer } from './picture.ts'
import { describeStep, stepTime } from './step-words.ts'
import type { DiagramControls } from './use-choices.ts'

interface StepTableProps {
  readonly run: Run
  readonly stepChoices: DiagramControls
  readonly picture: RefObject<SpaceTimeRenderer | null>
}

/** Only the latest rows are shown. */
const MAX_ROWS = 120

/** The diagram's table alternative: the visible steps of the selected node, or of all nodes, oldest first. */
export function StepTable({ run, stepChoices, picture }: StepTableProps) {
  useRefresh(run)
  const words = useMessages()
  const { table } = words.spaceTime
  const selected = useViewState(run, (viewState) => viewState.selected)
  const pane = picture.current?.pane(stepChoices.options)
  if (!pane) return null
  const { trace, events } = run
  const toTick = Math.min(pane.fromTick + pane.spanTicks, furthestTickShown(run))
  const { steps } = diagramContent({ trace, news: events, fromTick: pane.fromTick, toTick, flightRounds: 0 })
  const all = steps.filter(({ step }) => step.tick < toTick && (selected === null || step.node === selected))
  const rows = all.slice(-MAX_ROWS)
  const { chosen } = stepChoices.options
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scroll containers must be focusable.
    <div className="space-time-table" tabIndex={0}>
      <table className="twin">
        <caption>
          {table.caption(selected === null ? null : nodeName(selected), rows.length, all.length)}
        </caption>
        <thead>
          <tr>
            <th scope="col">{table.time}</th>
            <th scope="col">{table.what}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ round, order, step }) => (
            <tr key={`${round} ${order}`} aria-selected={chosen?.round === round && chosen.order === order}>
              <th scope="row">
                <button type="button" className="quiet" onClick={() => stepChoices.select({ round, order })}>
                  {stepTime(run, step, words)}
                </button>
              </th>
              <td>{describeStep(run, step, words)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
