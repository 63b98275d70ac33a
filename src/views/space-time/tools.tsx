import { LazyIcon } from '../../ui/later-icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { ZOOM_STEP } from './pane.ts'
import type { DiagramControls } from './use-choices.ts'

interface ToolbarProps {
  readonly stepChoices: DiagramControls
  readonly asTable: boolean
  setAsTable(asTable: boolean): void
}

/** Buttons for everything that gestures can do. */
export function SpaceTimeToolbar({ stepChoices, asTable, setAsTable }: ToolbarProps) {
  const { spaceTime } = useMessages()
  const { options, zoom, scrollPages, move, showAllLanes, bounds } = stepChoices
  const buttons = [
    { name: spaceTime.earlier, icon: 'back', press: () => scrollPages(-0.5) },
    { name: spaceTime.later, icon: 'step', press: () => scrollPages(0.5) },
    { name: spaceTime.closer, icon: 'plus', press: () => zoom(ZOOM_STEP) },
    { name: spaceTime.wider, icon: 'minus', press: () => zoom(1 / ZOOM_STEP) },
  ] as const
  const { allLanes } = options
  const switches = [
    { name: spaceTime.withCursor, icon: 'target', on: options.pane === null, press: () => move(null) },
    { name: spaceTime.allLanes, icon: 'rows', on: allLanes, press: () => showAllLanes(!allLanes) },
    { name: spaceTime.asTable, icon: 'grid', on: asTable, press: () => setAsTable(!asTable) },
  ] as const
  return (
    <div className="space-time-tools">
      {buttons.map(({ name, icon, press }) => (
        <button
          key={name}
          type="button"
          className="quiet round"
          aria-label={name}
          title={name}
          onClick={press}
        >
          <LazyIcon name={icon} />
        </button>
      ))}
      {switches
        .filter(({ icon, on }) => icon !== 'rows' || on || bounds().maxScroll > 0)
        .map(({ name, icon, on, press }) => (
          <button key={name} type="button" className="quiet" aria-pressed={on} title={name} onClick={press}>
            <LazyIcon name={icon} /> <span className="word">{name}</span>
          </button>
        ))}
    </div>
  )
}
