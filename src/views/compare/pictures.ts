/** The views that a comparison can show side by side. */
import type { ComponentType } from 'react'
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../run/run.ts'
import { later } from '../../ui/later.tsx'
import { GraphView } from '../graph/GraphView.tsx'

export interface ComparedPicture {
  readonly name: string
  readonly Component: ComponentType<{ readonly run: Run }>
  /** Whether its height follows its content. Otherwise it fills the available height. */
  readonly grows: boolean
}

const Matrix = later(async () => (await import('../matrix/MatrixView.tsx')).MatrixView)
const SpaceTime = later(async () => (await import('../space-time/SpaceTimeView.tsx')).SpaceTimeView)
const Spread = later(async () => (await import('../spread/SpreadView.tsx')).SpreadView)
const Code = later(async () => (await import('../code/CodeView.tsx')).CodeView)
const Table = later(async () => (await import('../table/TableView.tsx')).TableView)
const Events = later(async () => (await import('./events.tsx')).Events)

export const PICTURES: readonly ComparedPicture[] = [
  { name: 'graph', Component: GraphView, grows: false },
  { name: 'matrix', Component: Matrix, grows: false },
  { name: 'space-time', Component: SpaceTime, grows: false },
  { name: 'spread', Component: Spread, grows: true },
  { name: 'code', Component: Code, grows: false },
  { name: 'table', Component: Table, grows: true },
  { name: 'events', Component: Events, grows: true },
]

/** Looks up a view by name. Falls back to the first, because links may name unknown views. */
export function pictureOf(name: string): ComparedPicture {
  return PICTURES.find((picture) => picture.name === name) ?? (PICTURES[0] as ComparedPicture)
}

export function pictureInWords(name: string, { views }: Messages): string {
  return views.names[name] ?? views.events.heading
}
