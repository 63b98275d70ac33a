import { expect, test } from 'vitest'
import { withProtocol } from '../../../../src/app/playground/crowd/scale-up.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { scenarioOf } from '../../../support/play.ts'

const ON_PAGE = scenarioOf({ protocol: 'timestamps', seed: 9, params: { fanout: 4 } })

test("a large cluster with the page's protocol uses the page's settings", () => {
  expect(withProtocol('timestamps', ON_PAGE, LOCAL_REGISTRY)).toBe(ON_PAGE)
})

test("a large cluster with another protocol uses its defaults and the page's seed", () => {
  const { params } = scenarioOf({ protocol: 'heartbeats' })
  expect(withProtocol('heartbeats', ON_PAGE, LOCAL_REGISTRY)).toMatchObject({
    protocol: 'heartbeats',
    seed: 9,
    params,
  })
})
