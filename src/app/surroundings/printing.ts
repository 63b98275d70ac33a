import './printing.css'
import { paintAll } from '../../ui/painters.ts'

/** Switches to the light theme while printing. */
export function setUpPrinting(): void {
  const { dataset } = document.documentElement
  let { theme } = dataset
  window.addEventListener('beforeprint', () => {
    theme = dataset.theme
    dataset.theme = 'light'
  })
  // By now the views have picked up the new theme.
  window.addEventListener('beforeprint', paintAll)
  window.addEventListener('afterprint', () => {
    if (theme) dataset.theme = theme
  })
}
