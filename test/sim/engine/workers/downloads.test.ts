import { afterEach, expect, test, vi } from 'vitest'
import {
  failedDownloads,
  loadWithRetry,
  NOT_DOWNLOADED,
  retryDownloads,
} from '../../../../src/sim/engine/workers/downloads.ts'

afterEach(() => vi.restoreAllMocks())

test.each([
  [new TypeError('Failed to fetch dynamically imported module: a.js'), false],
  [new TypeError('error loading dynamically imported module: a.js'), false],
  [new TypeError('Importing a module script failed.'), false],
  [new Error(NOT_DOWNLOADED), false],
  [new TypeError('x is not a function'), true],
  [new SyntaxError('Unexpected token'), true],
])('%s is reported as thrown by the module: %s', async (error, isThrown) => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  const loaded = loadWithRetry(vi.fn().mockRejectedValueOnce(error).mockResolvedValue('module'))
  await vi.waitUntil(() => failedDownloads.get().length > 0)
  expect(failedDownloads.get()[0].thrown).toBe(isThrown ? String(error) : undefined)
  expect(log.mock.calls).toEqual(isThrown ? [[error]] : [])
  retryDownloads()
  expect(await loaded).toBe('module')
})
