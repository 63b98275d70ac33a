import { afterEach, expect, test, vi } from 'vitest'
import type { Scenario } from '../../src/core/scenario.ts'
import { assembly } from '../../src/fleet/assembly.ts'
import { pagesFor } from '../../src/protocols/compact/lists.ts'
import { columnFrom, openCrowdHere } from '../support/crowd.ts'
import { scenarioOf } from '../support/play.ts'

const NODES = 1000

/** There is memory for the lists of so many nodes, and no more. */
function allow(nodes: number): void {
  const { Memory } = assembly
  vi.spyOn(assembly, 'Memory').mockImplementation(function grant(size: { readonly initial: number }) {
    if (size.initial > pagesFor(nodes)) throw new RangeError('out of memory')
    return new Memory(size)
  } as never)
}

afterEach(() => void vi.restoreAllMocks())

function ask(scenario: Scenario, shards = 1) {
  const crowd = openCrowdHere(shards)
  return crowd.run({ scenario, rounds: 1, member: 0, close: null, block: null }).finally(crowd.dispose)
}

test.each([1, 2])(
  'a crowd in %i for which there is no memory says for how many there is, and those then run',
  async (shards) => {
    allow(NODES / 2)
    const { fits } = (await ask(scenarioOf({ nodes: NODES }), shards)) as { readonly fits: number }
    expect(pagesFor(fits)).toBeLessThanOrEqual(pagesFor(NODES / 2))
    expect(fits).toBeGreaterThan(NODES / 3)
    expect(await ask(scenarioOf({ nodes: fits }), shards)).toMatchObject({ round: 1, member: 0 })
  },
)

test('any other mistake is no lack of memory: it ends the worker', async () => {
  expect(await ask({ ...scenarioOf({ nodes: 4 }), protocol: 'none' })).toEqual({
    shard: 0,
    shards: 1,
    thrown: expect.stringContaining('none'),
  })
})

test('who asks of the same round again hears of the same calls, sender by sender', async () => {
  const crowd = openCrowdHere(2)
  const order = { scenario: scenarioOf({ nodes: 5, params: { stagger: true } }), rounds: 4 }
  const { calls } = await columnFrom(crowd, order)
  expect([...calls].filter((_, place) => place % 2 === 0)).toEqual([0, 1, 2, 3, 4])
  expect((await columnFrom(crowd, order)).calls).toEqual(calls)
  crowd.dispose()
})
