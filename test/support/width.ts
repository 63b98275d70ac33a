import { beforeAll, vi } from 'vitest'
import * as hooks from '../../src/ui/hooks/use-width.ts'

/** Gives charts a width in this file's tests. Without a browser they measure 0, and draw nothing. */
export function stubWidth(width: number): void {
  beforeAll(() => {
    const spy = vi.spyOn(hooks, 'useWidth').mockReturnValue([{ current: null }, width])
    return () => spy.mockRestore()
  })
}
