import { useEffect } from 'react'
import { crowd } from '../../run/crowd/crowd.ts'
import { addKeyListener, type KeyRules } from '../keys/hear-keys.ts'
import { isFreeAfterClick, isHandledByFocus } from '../keys/key-owner.ts'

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

/** A nested dialog takes all keys. */
const isUppermost = (): boolean => document.querySelector('dialog[open] dialog[open]') === null

const RULES: KeyRules = {
  takesFirst: (event, key, clicked) => isUppermost() && clicked && isFreeAfterClick(event, key),
  takesUnhandled: (event, key) => isUppermost() && !isHandledByFocus(event, key),
  commandOf({ ctrlKey, metaKey, shiftKey, repeat }, key) {
    const chord = key === 'z' ? (shiftKey ? crowd.redo : crowd.undo) : undefined
    const command = ctrlKey || metaKey ? chord : COMMANDS.get(key)
    if (command === undefined) return null
    // A held key would request rounds faster than thousands of nodes can run them.
    return repeat && command !== back ? () => undefined : command
  },
}

/** Redirects the playback keys, including a presenter's clicker, to the large cluster while its dialog is open. */
export function useCrowdKeys(): void {
  useEffect(() => addKeyListener(RULES), [])
}
