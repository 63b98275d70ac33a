/** The registry of visible views that can be exported as an image. */

import type { Size } from './geometry.ts'
import type { Palette } from './palette.ts'
import type { Scene } from './shape.ts'

/** The last painted scene, with what is needed to render it again in another format. */
export interface PaintedScene {
  readonly scene: Scene
  readonly palette: Palette
  readonly size: Size
  /** The caption shown below the view. */
  readonly caption?: string
}

/** An exportable view. Views register one while they are visible. */
export interface PictureSource {
  /** Returns null before the first paint. */
  painted(): PaintedScene | null
  /** The picture as it would be on opening a link to it, for a view whose layout depends on its history. */
  settled?(): PaintedScene | null
  /** The canvas with the whole image. Omitted if part of the view is DOM text. */
  readonly canvas?: HTMLCanvasElement
}

const sources: PictureSource[] = []

/** Makes `source` the current one. Returns a function that unregisters it. */
export function registerPictureSource(source: PictureSource): () => void {
  sources.push(source)
  return () => {
    sources.splice(sources.indexOf(source), 1)
  }
}

/** Returns the most recently registered source, or null. */
export function currentPictureSource(): PictureSource | null {
  return sources.at(-1) ?? null
}
