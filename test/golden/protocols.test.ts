/** A published link must always show the same run. These tests detect a changed rule; the protocol tests say which. */
import { createHash } from 'node:crypto'
import { describe, test } from 'vitest'
import type { Message } from '../../src/sim/core/protocol.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY as registry } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { digestOf } from '../support/play.ts'
import { STRESS_TICKS, stressCasesOf, VARIANTS } from '../support/stress-cases.ts'
import { goldenRows } from './golden-file.ts'

function summaryOf(scenario: Scenario): string {
  const sent: Message[] = []
  const onTransmit = (message: Message): void => void sent.push(message)
  const digest = digestOf(createLocalEngine({ scenario, registry, onTransmit }).run(STRESS_TICKS))
  sent.sort((a, b) => a.from - b.from || a.seq - b.seq)
  const bodies = sent.map(({ body }) => (body instanceof Float64Array ? body.join() : body))
  const hash = createHash('sha1').update(JSON.stringify(bodies)).digest('hex').slice(0, 8)
  const bytes = sent.reduce((sum, message) => sum + message.bytes, 0)
  return `${sent.length} messages of ${bytes} bytes say ${hash}, and the digest is ${digest}`
}

for (const protocol of Object.keys(VARIANTS) as (keyof typeof VARIANTS)[])
  describe(`${protocol} matches its golden file`, () => {
    const rows = new Map(
      stressCasesOf(protocol).map(({ name, scenario }) => [name, () => summaryOf(scenario())]),
    )
    const expectRow = goldenRows(`stress-${protocol}`, rows)
    for (const row of [...rows.keys()]) test(row, () => expectRow(row))
  })
