import { expect, test } from 'vitest'
import { readFragment } from '../../src/session/share/link.ts'
import { createRng } from '../../src/sim/core/math/rng.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { share, TIMEOUT_MS } from '../support/cases.ts'
import { mutateLink } from '../support/mutated-links.ts'
import { viewStateFrom } from '../support/view-state.ts'

/** TEST_SAMPLE=50 raises this to a million. */
const LINKS = share(20_000)

const sentence = `${LINKS} mutated links are read or refused, and never throw`

test(sentence, { timeout: TIMEOUT_MS }, () => {
  const rng = createRng(1, 0, 0, 'mutated links')
  let opened = 0
  for (let i = 0; i < LINKS; i++) {
    const read = readFragment(mutateLink(rng), WORKER_REGISTRY)
    if (!read.ok) {
      expect(read.error.code.length).toBeGreaterThan(0)
      continue
    }
    opened++
    const { scenario, tick } = read.value
    const { selected, observer, pair, followed } = viewStateFrom(read.value.viewState)
    expect(scenario.nodes).toBeLessThanOrEqual(WORKER_REGISTRY.maximumNodes)
    expect(tick).toBeGreaterThanOrEqual(0)
    for (const node of [selected, observer, pair?.subject, followed?.member])
      expect(node ?? 0).toBeLessThan(scenario.nodes)
  }
  // Some mutations must be accepted and most rejected, so that both paths are tested.
  expect(opened).toBeGreaterThan(LINKS / 100)
  expect(opened).toBeLessThan(LINKS / 2)
})

test('an oversized link is rejected before it is decoded', () => {
  const bomb = `#run=${'A'.repeat(50_000_000)}`
  expect(readFragment(bomb, WORKER_REGISTRY)).toMatchObject({ ok: false, error: { code: 'too-long' } })
})
