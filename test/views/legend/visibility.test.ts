import { expect, test } from 'vitest'
import { kindsInUse } from '../../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { needsKindLetters } from '../../../src/views/legend/visibility.ts'
import { scenarioOf } from '../../support/play.ts'

test.each(DECLARATIONS.map((protocol) => [protocol.name, protocol] as const))(
  'no two message kinds of %s have the same symbol',
  (name, protocol) => {
    const { params } = scenarioOf({ protocol: name })
    const signs = kindsInUse(protocol, params).map(({ shape, letter }) =>
      needsKindLetters(protocol, params) ? `${shape} ${letter}` : shape,
    )
    expect(new Set(signs).size).toBe(signs.length)
  },
)
