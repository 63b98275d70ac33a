/** The band at the foot of the graph: the choice of arrangement, the caption with the picture's key, and the zoom. */
import type { MouseEvent, ReactNode } from 'react'
import type { Run } from '../../session/session.ts'
import { ARRANGEMENTS } from '../../session/view-state.ts'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { RoundButton } from '../../ui/round-button.tsx'
import type { Cluster } from '../cluster/cluster.ts'
import { useViewState } from '../use-run.ts'
import { pictureKey } from './picture-key.ts'
import type { GraphZoom } from './use-zoom.ts'
import { ZOOM_STEP } from './zoom-requests.ts'

interface Props {
  readonly run: Run
  readonly cluster: Cluster | null
  readonly zoom: GraphZoom
  /** The caption. */
  readonly children: ReactNode
}

export function GraphFoot({ run, cluster, zoom, children }: Props) {
  const t = useMessages()
  const { arrange: words } = t.picture
  const arrange = useViewState(run, (viewState) => viewState.arrange)
  const [main = '', more = ''] = cluster ? pictureKey(cluster, arrange, t) : []
  const zoomOut = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    // This button is about to go away, so its neighbour takes the focus.
    currentTarget.parentElement?.querySelector<HTMLElement>(':scope > :last-child')?.focus()
    zoom.reset()
  }
  return (
    <div className={zoom.isZoomed ? 'graph-foot zoomed' : 'graph-foot'}>
      {cluster?.hasAllPairs && (
        <fieldset className="arrange">
          <legend>{words.label}</legend>
          {ARRANGEMENTS.map((name) => (
            <button
              key={name}
              type="button"
              className="quiet"
              title={words[`${name}Title`]}
              aria-pressed={name === arrange}
              onClick={() => run.viewState.set({ arrange: name })}
            >
              {words[name]}
            </button>
          ))}
        </fieldset>
      )}
      <div className="graph-words">
        {children}
        <p className="graph-key">
          <Names>{main}</Names>{' '}
          <span className="more">
            <Names>{more}</Names>
          </span>
        </p>
      </div>
      <div className="zoom">
        {zoom.isZoomed && <RoundButton icon="zoomOut" label={t.graph.zoomOut} onClick={zoomOut} />}
        <RoundButton icon="zoomIn" label={t.graph.zoomIn} onClick={() => zoom.by(ZOOM_STEP)} />
      </div>
    </div>
  )
}
