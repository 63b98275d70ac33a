/** The buttons that arrange and zoom the graph. */
import type { Cluster } from '../../model/cluster.ts'
import { useViewState } from '../../model/use-run.ts'
import type { SessionHandle } from '../../session/session.ts'
import { RoundButton } from '../../ui/controls/round-button.tsx'
import { useMessages } from '../../ui/messages.ts'
import { ViewTools } from '../caption/view-tools.tsx'
import { arrangeChoices } from './arrangements.ts'
import { type GraphZoom, ZOOM_STEP } from './use-zoom.ts'

interface Props {
  readonly run: SessionHandle
  readonly cluster: Cluster | null
  readonly zoom: GraphZoom
}

export function GraphTools({ run, cluster, zoom }: Props) {
  const t = useMessages()
  return (
    <ViewTools run={run} menuLabel={cluster?.hasAllPairs ? t.graph.tools : null}>
      {cluster?.hasAllPairs && <ArrangeButtons run={run} cluster={cluster} />}
      <div className={zoom.isZoomed ? 'zoom zoomed' : 'zoom'}>
        {zoom.isZoomed && <RoundButton icon="zoomOut" label={t.graph.zoomOut} onClick={() => zoom.reset()} />}
        <RoundButton icon="zoomIn" label={t.graph.zoomIn} onClick={() => zoom.by(ZOOM_STEP)} />
      </div>
    </ViewTools>
  )
}

function ArrangeButtons({ run, cluster }: { readonly run: SessionHandle; readonly cluster: Cluster }) {
  const t = useMessages()
  const arrange = useViewState(run, (viewState) => viewState.arrange)
  return (
    <fieldset className="arrange">
      <legend>{t.picture.arrange.label}</legend>
      {arrangeChoices(cluster, arrange, t).map((choice) => (
        <button
          key={choice.name}
          type="button"
          className="quiet"
          title={choice.title}
          aria-pressed={choice.isPressed}
          onClick={() => run.viewState.set({ arrange: choice.arrange })}
        >
          {choice.label}
        </button>
      ))}
    </fieldset>
  )
}
