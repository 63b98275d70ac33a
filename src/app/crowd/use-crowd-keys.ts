import { useEffect } from 'react'
import { crowd } from '../../run/crowd/crowd.ts'
import { keyName } from '../keys/key-name.ts'
import { isKeptByFocus } from '../keys/key-owner.ts'

const back = (): void => crowd.show((crowd.get().state?.shown ?? 0) - 1)
const togglePlay = (): void => (crowd.get().state?.playing ? crowd.pause() : crowd.play())
const forward = (): void => {
  crowd.pause()
  crowd.step()
}

const COMMANDS: ReadonlyMap<string, () => void> = new Map([
  [' ', togglePlay],
  ['.', togglePlay],
  ['ArrowRight', forward],
  ['ArrowLeft', back],
  ['PageDown', forward],
  ['PageUp', back],
])

/** Lets the keys that step the page's run, a presenter's clicker among them, step the crowd while that lies over it. */
export function useCrowdKeys(): void {
  useEffect(() => {
    const hear = (event: KeyboardEvent): void => {
      const key = keyName(event)
      const isCovered = document.querySelector('dialog[open] dialog[open]') !== null
      if (isCovered || event.altKey || event.shiftKey || isKeptByFocus(event, key)) return
      const isChord = event.ctrlKey || event.metaKey
      const command = isChord ? key === 'z' && crowd.undo : COMMANDS.get(key)
      if (!command) return
      event.preventDefault()
      // A key that is held would ask for rounds faster than thousands can run them.
      if (!event.repeat || command === back) command()
    }
    window.addEventListener('keydown', hear)
    return () => window.removeEventListener('keydown', hear)
  }, [])
}
