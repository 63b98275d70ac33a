import './printing.css'
import { paintAll } from '../../ui/painters.ts'

/** Sees to it that what is printed is dark on white, whatever the theme. */
export function mindPrinting(): void {
  const { dataset } = document.documentElement
  let { theme } = dataset
  window.addEventListener('beforeprint', () => {
    theme = dataset.theme
    dataset.theme = 'light'
  })
  // By now the pictures have heard of the other theme.
  window.addEventListener('beforeprint', paintAll)
  window.addEventListener('afterprint', () => {
    if (theme) dataset.theme = theme
  })
}
