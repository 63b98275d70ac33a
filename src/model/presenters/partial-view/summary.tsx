/**
 * The side panel's summary of a peer-sampling overlay. It shows each measure next to its value in a random
 * graph.
 */
import { viewSizeOf } from '../../../sim/core/members/holding.ts'
import '../../../ui/table.css'
import './summary.css'
import type { LiveProps } from '../../../session/session.ts'
import { hasNotJoined } from '../../../sim/trace/queries/detection.ts'
import { measureOverlay, type Overlay, type OverlayShape } from '../../../sim/trace/queries/overlay.ts'
import { Chart } from '../../../ui/chart/chart.tsx'
import { useWidth } from '../../../ui/hooks/use-width.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Explained } from '../../../ui/overlays/explained.tsx'
import { NOT_LISTED } from '../../lists/member-lists.ts'
import { startedFrame } from '../started-frame.ts'

export function OverlaySummary({ run }: LiveProps) {
  const { overlay: t, views, format } = useMessages()
  const frame = startedFrame(run)
  // No node has a view before the first tick.
  if (frame.tick === 0) return null
  const members = [...frame.up.keys()].filter((node) => !hasNotJoined(frame, node))
  const overlay = measureOverlay(frame, members.length)
  const { parts, random } = overlay
  const both = (text: (shape: OverlayShape) => string): string[] => [text(overlay), text(random)]
  const rows = [
    [t.connected, t.parts(parts), random.isConnected ? t.yes : NOT_LISTED],
    [t.deadShare, ...both(({ deadShare }) => format.percent(deadShare))],
    [t.deviation, ...both(({ inDegreeDeviation }) => format.tenths(inDegreeDeviation))],
    [t.clustering, ...both(({ clustering }) => format.hundredths(clustering))],
    [
      t.pathLength,
      ...both(({ pathLength }) => (pathLength === null ? NOT_LISTED : format.hundredths(pathLength))),
    ],
  ]
  if (parts.length === 0) return <p className="note">{views.nobody}</p>
  return (
    <section className="overlay-summary">
      <h2>{t.heading}</h2>
      <table>
        <thead>
          <tr>
            <td />
            <th scope="col">{t.thisRun}</th>
            <th scope="col">{t.randomGraph}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(([name = '', own, expected]) => (
            <tr key={name}>
              <th scope="row">
                <Explained>{name}</Explained>
              </th>
              <td>{own}</td>
              <td>{expected}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <InDegreeChart
        overlay={overlay}
        viewSize={Math.min(viewSizeOf(run.protocol, run.schedule.scenario.params) ?? 0, frame.nodes)}
      />
    </section>
  )
}

const CHART_HEIGHT = 130

function InDegreeChart({ overlay, viewSize }: { readonly overlay: Overlay; readonly viewSize: number }) {
  const { overlay: t } = useMessages()
  const [ref, width] = useWidth<HTMLDivElement>()
  const { inDegreeCounts: counts, random } = overlay
  // The x axis grows in multiples of the view size, so that it is seldom rescaled while the bars move.
  const end = Math.max(2, Math.ceil(counts.length / viewSize)) * viewSize
  const expected = random.inDegreeCounts.slice(0, end + 1)
  const top = Math.max(2 * Math.max(...expected), ...counts)
  const bars = counts.map((nodes, degree) => ({
    x: degree - 0.5,
    y: nodes,
    ...(nodes > 0 && { label: t.bar(nodes, degree) }),
  }))
  return (
    <div ref={ref}>
      {width > 0 && (
        <Chart
          width={width}
          height={CHART_HEIGHT}
          label={t.distribution}
          x={{ domain: [-0.5, end + 0.5], integer: true, title: t.inDegree }}
          y={{ domain: [0, top], integer: true, nice: true, title: t.nodes }}
          series={[
            { mark: 'bars', color: 'follow', name: t.thisRun, points: bars },
            {
              mark: 'line',
              color: 'ink',
              dash: 'short',
              name: t.randomGraph,
              points: expected.map((y, x) => ({ x, y })),
            },
          ]}
        />
      )}
    </div>
  )
}
