/** Memoises the static layer: lanes and arrows. */
import type { Scene } from '../../draw/shape.ts'
import type { Size } from '../../draw/size.ts'
import type { Run } from '../../run/run.ts'
import type { StepName } from '../../trace/questions/lanes.ts'
import type { Beside } from '../beside.ts'
import type { Content } from './content.ts'
import type { Past } from './past.ts'
import { type Pane, planeOf } from './plane.ts'
import { groundScene } from './scene.ts'

interface Surface {
  readonly names: readonly string[]
  readonly size: Size
  readonly textScale: number
}

interface Backdrop {
  sceneOf(content: Content, pane: Pane, chosen: StepName | null, sheet: Surface): Scene
  /** Forces the next scene to be rebuilt. Call it when the size or theme changes. */
  forget(): void
}

/** Creates the static layer, which highlights the messages that the other run did not send. */
export function createBackdrop(run: Run, past: Past, beside: Beside | null): Backdrop {
  let lastInputs: readonly unknown[] = []
  let scene: Scene = []
  return {
    sceneOf(content, pane, chosen, { names, size, textScale }) {
      const { selected, followed } = run.looks.get()
      const cone = chosen && past.coneIn(pane, chosen)
      const inputs = [content, cone, pane.scroll, pane.allLanes, names.length, selected, chosen, followed]
      if (inputs.every((part, i) => part === lastInputs[i])) return scene
      lastInputs = inputs
      scene = groundScene({
        plane: planeOf(pane, run.trace.nodes, size, textScale),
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
