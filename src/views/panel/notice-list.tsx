import './notice-list.css'
import { LEFT } from '../../core/event.ts'
import type { Frame } from '../../trace/frame.ts'
import type { Metrics } from '../../trace/questions/metrics.ts'
import type { DetectionCounts } from '../../trace/questions/notice.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'

interface DetectionListProps {
  readonly metrics: Metrics
  /** The frame that the metrics describe. */
  readonly frame: Frame
}

/** Declaring a frozen node dead is a false positive, however many observers agree. */
function iconOf({ truth, detected, declaredDead, observers }: DetectionCounts): 'alarm' | 'check' | 'cross' {
  if (truth === 'frozen' && declaredDead > 0) return 'alarm'
  return detected === observers ? 'check' : 'cross'
}

/** A graceful leave is not a failure. */
function hasLeft({ node, truth }: DetectionCounts, { reason }: Frame): boolean {
  return truth === 'down' && reason[node] === LEFT
}

/** Further lines are only counted. */
const MAX_DETECTION_LINES = 4

/**
 * Lists the down or frozen nodes with how many observers have detected them, then the running nodes that are
 * suspected.
 */
export function DetectionList({ metrics, frame }: DetectionListProps) {
  const { truth } = useMessages().views
  const { silent, alarms } = metrics
  const lines = [
    ...silent.map((notice) => ({
      key: `silent ${notice.node}`,
      icon: iconOf(notice),
      text: truth.noticed(hasLeft(notice, frame) ? { ...notice, truth: 'left' } : notice),
    })),
    ...alarms.map(({ node, detected }) => ({
      key: `alarm ${node}`,
      icon: 'alarm' as const,
      text: truth.alarm(node, detected),
    })),
  ]
  if (lines.length === 0) return null
  return (
    <ul className="notices">
      {lines.slice(0, MAX_DETECTION_LINES).map(({ key, icon, text }) => (
        <li key={key} className={icon}>
          <Icon name={icon} /> {text}
        </li>
      ))}
      {lines.length > MAX_DETECTION_LINES && <li>{truth.more(lines.length - MAX_DETECTION_LINES)}</li>}
    </ul>
  )
}
