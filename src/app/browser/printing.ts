/** Prepares the page for print. */

import { flushSync } from 'react-dom'
import { paintOnPaper } from '../../ui/draw/picture-source.ts'
import { paintAll } from '../../ui/painters.ts'
import { reportSizes } from '../../ui/size-observer.ts'
import { shownPictures } from '../../views/canvas/stage-pictures.tsx'
import type { Page } from '../page.ts'

const PRINT_PIXEL_RATIO = 3

export function setUpPrinting(page: Page): void {
  const { dataset } = document.documentElement
  let { theme } = dataset
  window.addEventListener('beforeprint', () => {
    theme = dataset.theme
    dataset.theme = 'light'
  })
  // By the next listener, the views have picked up the new theme.
  window.addEventListener('beforeprint', () => addCopies(page))
  window.addEventListener('afterprint', () => {
    removeCopies()
    if (theme) dataset.theme = theme
  })
}

/** Each picture prints as one opaque copy, because Chromium loses the lower of the graph's two canvases. */
function addCopies(page: Page): void {
  removeCopies()
  // A host may have resized the page's frame while it was out of sight.
  flushSync(reportSizes)
  paintAll()
  for (const { element, settled } of shownPictures(page.pictures.get())) {
    const painted = settled()
    if (!painted) continue
    const copy = document.createElement('canvas')
    copy.className = 'printed-picture'
    copy.style.width = `${painted.size.width}px`
    paintOnPaper(copy, painted, PRINT_PIXEL_RATIO, element)
    element.after(copy)
  }
}

function removeCopies(): void {
  for (const copy of document.querySelectorAll('.printed-picture')) copy.remove()
}
