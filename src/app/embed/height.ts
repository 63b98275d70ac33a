/** Chooses the height of an embedded page and requests it from the host. */

/** Suggests an iframe height for a width, since the page fills whatever space it gets. */
const NARROW = 700
const ASPECT_RATIO = 0.62
const MIN_HEIGHT = 480
const MAX_HEIGHT = 820

export function embedHeightFor(width: number): number {
  return width < NARROW ? 640 : Math.round(Math.min(Math.max(width * ASPECT_RATIO, MIN_HEIGHT), MAX_HEIGHT))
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
