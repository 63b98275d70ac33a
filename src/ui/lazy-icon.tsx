/** The icon component for lazily loaded features, and the icons that only they need. */
import { Icon, type IconName, IconSvg } from './icon.tsx'

/** Icons that only lazily loaded components use, kept out of the opening bundle. */
const PATHS = {
  dice: 'M4.5 6.5a2 2 0 0 1 2-2h11a2 2 0 0 1 2 2v11a2 2 0 0 1-2 2h-11a2 2 0 0 1-2-2zM9 8.9v.2M15 14.9v.2M12 11.9v.2',
  list: 'M9 6.5h11M9 12h11M9 17.5h11M4.5 6.5h.2M4.5 12h.2M4.5 17.5h.2',
  redo: 'M19.5 9.5H10a5 5 0 0 0 0 10h4M15.5 5.5l4 4-4 4',
  undo: 'M4.5 9.5h9.5a5 5 0 0 1 0 10h-4M8.5 5.5l-4 4 4 4',
  trash: 'M4.5 7h15M9.5 7V4.5h5V7M6.5 7l1 12.5h9l1-12.5',
  storm:
    'M6.5 13.5a4 4 0 0 1 .6-7.9 5.4 5.4 0 0 1 10.3 1.3 3.4 3.4 0 0 1 .3 6.6M12.5 10.5l-2.5 4.5h4L11.5 20',
  target: 'M12 5.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM12 3v5M12 16v5M3 12h5M16 12h5',
  rows: 'M4 6h16M4 10h16M4 14h16M4 18h16',
  grid: 'M4 5.5h16v13H4zM4 10h16M4 14.3h16M9.5 10v8.5',
  minus: 'M5.5 12h13',
  branch: 'M7 4v16M7 13.5c0-4 10-1.5 10-7.5M14 9.5l3-3 3 3',
  letter: 'M3.5 6.5h17v11h-17z',
  follow:
    'M7 12a2 2 0 1 1-4 0 2 2 0 0 1 4 0zM21 6a2 2 0 1 1-4 0 2 2 0 0 1 4 0zM21 18a2 2 0 1 1-4 0 2 2 0 0 1 4 0zM7 11l10-4.2M7 13l10 4.2',
  split: 'M12 3.5v3M12 10.5v3M12 17.5v3M3.5 12h4M5.8 9.8 3.5 12l2.3 2.2M20.5 12h-4M18.2 9.8l2.3 2.2-2.3 2.2',
  region:
    'M12 4.5c4.5 0 8 2.6 8 6.8 0 4.6-3.4 8.2-8 8.2s-8-3.6-8-8.2c0-4.2 3.5-6.8 8-6.8zM12 10.6v2.8M10.6 12h2.8',
  copy: 'M8.5 8.5h11v11h-11zM15.5 8.5v-4h-11v11h4',
  shuffle: 'M4 7.5h3.5l9 9H20M4 16.5h3.5l2-2M14.5 9.5l2-2H20M17.5 5 20 7.5 17.5 10M17.5 14l2.5 2.5-2.5 2.5',
  bit: 'M5 7.5h5v9H5zM15 7.5l2-1v10M14.5 16.5h5',
} as const

export type LazyIconName = IconName | keyof typeof PATHS

interface Props {
  readonly name: LazyIconName
}

/** Renders any icon. Import it only from lazily loaded modules. */
export function LazyIcon({ name }: Props) {
  return isLater(name) ? <IconSvg path={PATHS[name]} filled={name === 'letter'} /> : <Icon name={name} />
}

function isLater(name: LazyIconName): name is keyof typeof PATHS {
  return Object.hasOwn(PATHS, name)
}
