import { afterEach, expect, test, vi } from 'vitest'

afterEach(() => vi.unstubAllEnvs())

/** The query gives a new copy of the module, which reads the variable again. */
function loadWith(sample: string) {
  vi.stubEnv('TEST_SAMPLE', sample)
  const path = `../support/sample.ts?sample=${sample}&copy`
  return import(path)
}

test.each([
  ['0.1', 'a1 b2 c1'],
  ['1', 'a1 a2 b1 b2 c1 c2'],
])('with a sample of %s, the combinations are %s', async (sample, expected) => {
  const { combinations } = await loadWith(sample)
  const names = combinations(['a', 'b', 'c'], [1, 2]).map((row) => row.join(''))
  expect(names.join(' ')).toBe(expected)
})

test('only the nightly run has the further cases', async () => {
  expect((await loadWith('0.1')).atNight([1, 2])).toEqual([])
  expect((await loadWith('1')).atNight([1, 2])).toEqual([1, 2])
})
