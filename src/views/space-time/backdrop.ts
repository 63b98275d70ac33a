/** Lanes and arrows, which lie below all that moves: the same scene as long as it looks the same. */
import type { Scene } from '../../draw/shape.ts'
import type { Size } from '../../draw/size.ts'
import type { Run } from '../../run/run.ts'
import type { StepName } from '../../trace/questions/lanes.ts'
import type { Beside } from '../beside.ts'
import type { Content } from './content.ts'
import type { Past } from './past.ts'
import { type Pane, planeOf } from './plane.ts'
import { groundScene } from './scene.ts'

interface Sheet {
  readonly names: readonly string[]
  readonly size: Size
  readonly textScale: number
}

interface Backdrop {
  sceneOf(content: Content, pane: Pane, chosen: StepName | null, sheet: Sheet): Scene
  /** Has the next scene made anew, for it does not notice another size or theme by itself. */
  forget(): void
}

/** The backdrop of a run, in which what the run beside it lacks is lit. */
export function createBackdrop(run: Run, past: Past, beside: Beside | null): Backdrop {
  let madeOf: readonly unknown[] = []
  let scene: Scene = []
  return {
    sceneOf(content, pane, chosen, { names, size, textScale }) {
      const { selected, followed } = run.looks.get()
      const cone = chosen && past.coneIn(pane, chosen)
      const parts = [content, cone, pane.scroll, pane.allLanes, names.length, selected, chosen, followed]
      if (parts.every((part, i) => part === madeOf[i])) return scene
      madeOf = parts
      scene = groundScene({
        plane: planeOf(pane, run.trace.nodes, size, textScale),
        content,
        names,
        textScale,
        selected,
        spells: past.spells(),
        chosen,
        cone,
        isLit: (arrow) => beside?.lacks(arrow) === true,
      })
      return scene
    },
    forget() {
      madeOf = []
    },
  }
}
