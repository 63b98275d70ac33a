/** The pictures that the stage shows. Saved pictures, videos and print all take them from here. */
import { createContext, type ReactNode, useMemo } from 'react'
import type { SessionProps } from '../../session/session.ts'
import type { PictureSource } from '../../ui/draw/picture-source.ts'

/** The stage holds one view, two views of a run, or one view of two runs. */
export type Place = 'first' | 'second'

interface Placement extends SessionProps {
  /** Null for a view that is mounted but not selected. */
  readonly place: Place | null
  readonly view: string
  /** The run's name in a comparison. */
  readonly heading?: string | undefined
}

export type StagePicture = Placement & PictureSource

export type StagePictures = Readonly<Record<Place, StagePicture | null>>

/** Lists the pictures from left to right. A view that consists of text has none. */
export function shownPictures({ first, second }: StagePictures): StagePicture[] {
  return [first, second].filter((picture) => picture !== null)
}

export const PlacementContext = createContext<Placement | null>(null)

/** Gives the view inside it a place on the stage. */
export function OnStage({
  run,
  place,
  view,
  heading,
  children,
}: Placement & { readonly children: ReactNode }) {
  const placement = useMemo(() => ({ run, place, view, heading }), [run, place, view, heading])
  return <PlacementContext value={placement}>{children}</PlacementContext>
}
