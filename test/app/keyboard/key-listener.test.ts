import { expect, test } from 'vitest'
import { keyName } from '../../../src/app/keyboard/key-listener.ts'

test.each([
  ['v', 'KeyV', 'v'],
  ['V', 'KeyV', 'v'],
  ['м', 'KeyV', 'v'],
  ['Я', 'KeyZ', 'z'],
  ['х', 'BracketLeft', '['],
  // On a French or German layout, a shortcut follows the printed letter, not the key's position.
  ['a', 'KeyQ', 'a'],
  ['z', 'KeyY', 'z'],
  ['é', 'Digit2', 'é'],
  ['ArrowLeft', 'ArrowLeft', 'ArrowLeft'],
])('%s on the key %s is %s', (key, code, name) => {
  expect(keyName({ key, code, isComposing: false })).toBe(name)
  expect(keyName({ key, code, isComposing: true })).toBe('')
})
