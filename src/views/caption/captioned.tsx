/** Puts the run's caption under a view. The row also holds the view's own tools. */

import { useShown } from '../../model/use-run.ts'
import { ReturnButton } from './return-button.tsx'
import './captioned.css'
import { type ReactNode, useState } from 'react'
import { useCapabilities } from '../../model/capabilities.ts'
import { captionOf } from '../../model/caption/rules.ts'
import { useCluster } from '../../model/read.ts'
import type { SessionProps } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { StopFollowing } from '../follow/stop-following.tsx'
import { hasKeyRow, pictureKey } from '../graph/picture-key.ts'
import { KeyLine, KeyRow } from './stage-key.tsx'
import { ToolSlotContext } from './view-tools.tsx'

interface Props extends SessionProps {
  /** The names of the views that the caption stands under. Without any, there is no caption. */
  readonly views: readonly string[]
  readonly children: ReactNode
}

export function Captioned({ run, views, children }: Props) {
  const [slot, setSlot] = useState<HTMLElement | null>(null)
  const { simulation } = useShown(run)
  const hasGraph = views.includes('graph')
  return (
    <div className="captioned">
      <ToolSlotContext value={slot}>{children}</ToolSlotContext>
      {hasGraph && <KeyRow run={run} />}
      {views.length > 0 && (
        <div className="caption-row">
          <Caption run={run} hasGraph={hasGraph} />
          {hasGraph && <KeyLine run={run} />}
          <div className="caption-tools">
            {simulation && <ReturnButton run={simulation} />}
            <StopFollowing run={run} />
            <div className="view-tools" ref={setSlot} />
          </div>
        </div>
      )}
    </div>
  )
}

function Caption({ run, hasGraph }: SessionProps & { readonly hasGraph: boolean }) {
  const t = useMessages()
  const cluster = useCluster(run)
  const { hasRounds } = useCapabilities(run)
  // Without rounds to narrate, the caption is only a note on the graph's arrows.
  if (!hasRounds && !hasGraph) return null
  const { text, rule, phase } = cluster?.caption() ?? captionOf({ nothing: null }, t)
  return (
    <div className={cluster?.step || cluster?.spread ? 'caption-words long' : 'caption-words'}>
      <p className="stage-caption" data-rule={rule}>
        {phase && <b>{t.narration.phases[phase]}</b>}
        {phase && ' '}
        <Names>{text}</Names>
      </p>
      {hasGraph && cluster && !hasKeyRow(cluster) && (
        <p className="caption-hint">
          <Names>{pictureKey(cluster, run.viewState.get().arrange, t)[0]}</Names>
        </p>
      )}
    </div>
  )
}
