import './oldest-trusted.css'
import { selectPair } from '../../run/look-commands.ts'
import type { Run } from '../../run/run.ts'
import { oldestTrusted } from '../../trace/questions/metrics.ts'
import { useMessages } from '../../ui/words.ts'
import { stampAges } from '../stamp.ts'

interface OldestLiveStampProps {
  readonly run: Run
}

/**
 * Shows the oldest stamp on which any node still believes a member live, that is, how far beliefs lag behind.
 */
export function OldestLiveStamp({ run }: OldestLiveStampProps) {
  const { views, format } = useMessages()
  const { frame, protocol } = run
  const oldest = oldestTrusted(frame, stampAges(run))
  return (
    <div className={oldest === null ? 'calm' : 'oldest'}>
      <dt>{views.truth.oldest[protocol.stamp === 'timestamp' ? 'timestamp' : 'heartbeat']}</dt>
      <dd>
        {oldest === null ? (
          views.truth.noneTrusted
        ) : (
          <>
            {format.seconds(oldest.age)}{' '}
            <button
              type="button"
              className="quiet"
              onClick={() =>
                selectPair(run.viewState, { observer: oldest.observer, subject: oldest.subject })
              }
            >
              {views.truth.oldestOf(oldest.observer, oldest.subject)}
            </button>
          </>
        )}
      </dd>
    </div>
  )
}
