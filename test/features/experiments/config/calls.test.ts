import { expect, test } from 'vitest'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'
import { packConfig, unpackConfig } from '../../../../src/features/experiments/worker/calls.ts'

test('a configuration returns from its worker whole, with the page’s own systems and settings', () => {
  const config = readConfig('gossip_lan {\n suspicion_mult = 3\n}\ngossip_wan {\n probe_interval = "soon"\n}')
  const copy = unpackConfig(packConfig(config))
  expect(copy).toEqual(config)
  expect(copy.systems.map(({ system }) => system.id)).toEqual(['consul', 'consul-wan'])
  expect(copy.systems[1].system).toBe(config.systems[1].system)
  expect(copy.systems[0].found[0].setting).toBe(config.systems[0].found[0].setting)
  expect(copy.errors[0].setting).toBe(config.systems[1].system.settings[0])
})
