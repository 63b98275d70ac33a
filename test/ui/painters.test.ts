import { expect, test } from 'vitest'
import { addPainter, paintAll, suspendPainting } from '../../src/ui/painters.ts'

test('animations are painted, except while an overlay covers the page', () => {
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
