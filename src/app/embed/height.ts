/** Chooses the height of an embedded page and requests it from the host. */

/** A frame's height in pixels: a share of its width within limits, or a fixed one if it is narrow. */
export const EMBED_HEIGHT = { share: 0.62, min: 480, max: 820, narrowBelow: 700, narrow: 640 }

/** Suggests an iframe height for a width, since the page fills whatever space it gets. */
export function embedHeightFor(width: number): number {
  const { share, min, max, narrowBelow, narrow } = EMBED_HEIGHT
  return width < narrowBelow ? narrow : Math.round(Math.min(Math.max(width * share, min), max))
}

/** Asks the parent page for that height whenever the width changes, also in the formats of Canvas and H5P. */
export function requestEmbedHeight(emit: (event: object) => void): void {
  if (parent === window) return
  let width = 0
  const request = (): void => {
    if (innerWidth === width) return
    width = innerWidth
    const height = embedHeightFor(width)
    emit({ event: 'height', height })
    // The message holds only a number, so any origin may receive it.
    parent.postMessage(JSON.stringify({ subject: 'lti.frameResize', height }), '*')
    parent.postMessage({ context: 'h5p', action: 'resize', scrollHeight: height }, '*')
  }
  addEventListener('resize', request)
  request()
}
