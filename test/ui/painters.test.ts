import { expect, test } from 'vitest'
import { addPainter, paintAll } from '../../src/ui/painters.ts'

test('an animation is painted on each frame until it is removed', () => {
  let painted = 0
  const leave = addPainter(() => void painted++)
  paintAll()
  expect(painted).toBe(1)
  paintAll()
  leave()
  paintAll()
  expect(painted).toBe(2)
})
