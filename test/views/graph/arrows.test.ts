import { expect, test } from 'vitest'
import { kindsInUse } from '../../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { arrowsOf } from '../../../src/views/graph/arrows.ts'
import { scenarioOf } from '../../support/play.ts'

const SETTINGS = DECLARATIONS.flatMap((protocol) =>
  [{ name: 'defaults', params: {} }, ...(protocol.presets ?? [])].map(({ name, params }) => [
    protocol.name,
    name,
    protocol,
    params,
  ]),
)

test.each(SETTINGS)(
  'no two message kinds of %s (%s) have the same arrow',
  (name, _preset, protocol, given) => {
    const { params } = scenarioOf({ protocol: name, params: given })
    const arrows = arrowsOf(protocol.messageKinds, kindsInUse(protocol, params))
    const used = kindsInUse(protocol, params).map((kind) =>
      JSON.stringify(arrows[protocol.messageKinds.indexOf(kind)]),
    )
    expect(new Set(used).size).toBe(used.length)
  },
)
