import { expect, test } from 'vitest'
import { addPainter, paintAll, suspendPainting } from '../../src/ui/painters.ts'

test('what moves is painted, but not while something lies over the page', () => {
  let painted = 0
  const leave = addPainter(() => void painted++)
  paintAll()
  const uncover = suspendPainting()
  paintAll()
  expect(painted).toBe(1)
  uncover()
  paintAll()
  leave()
  paintAll()
  expect(painted).toBe(2)
})
