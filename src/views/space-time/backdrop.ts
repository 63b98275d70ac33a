/** Memoises the static layer: lanes and arrows. */
import type { Scene } from '../../draw/shape.ts'
import type { Size } from '../../draw/size.ts'
import type { Run } from '../../run/run.ts'
import type { StepId } from '../../trace/questions/lanes.ts'
import type { ComparedRun } from '../beside.ts'
import type { DiagramContent } from './content.ts'
import type { TraceReader } from './past.ts'
import { type DiagramViewport, diagramLayout } from './plane.ts'
import { staticLayerScene } from './scene.ts'

interface Surface {
  readonly names: readonly string[]
  readonly size: Size
  readonly textScale: number
}

interface Backdrop {
  sceneOf(content: DiagramContent, pane: DiagramViewport, chosen: StepId | null, sheet: Surface): Scene
  /** Forces the next scene to be rebuilt. Call it when the size or theme changes. */
  forget(): void
}

/** Creates the static layer, which highlights the messages that the other run did not send. */
export function createBackdrop(run: Run, past: TraceReader, beside: ComparedRun | null): Backdrop {
  let lastInputs: readonly unknown[] = []
  let scene: Scene = []
  return {
    sceneOf(content, pane, chosen, { names, size, textScale }) {
      const { selected, followed } = run.viewState.get()
      const cone = chosen && past.coneIn(pane, chosen)
      const inputs = [content, cone, pane.scroll, pane.allLanes, names.length, selected, chosen, followed]
      if (inputs.every((part, i) => part === lastInputs[i])) return scene
      lastInputs = inputs
      scene = staticLayerScene({
        plane: diagramLayout(pane, run.trace.nodes, size, textScale),
        content,
        names,
        textScale,
        selected,
        infectionIntervals: past.infectionIntervals(),
        chosen,
        cone,
        isHighlighted: (arrow) => beside?.lacks(arrow) === true,
      })
      return scene
    },
    forget() {
      lastInputs = []
    },
  }
}
