import { expect, test } from 'vitest'
import { createComparisonNarrator } from '../../../src/app/playground/comparison/comparison-narrator.ts'
import { ComparisonPanel } from '../../../src/app/playground/comparison/comparison-panel.tsx'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { describePairing } from '../../../src/model/race/pairing.ts'
import { startRace } from '../../../src/model/race/start-race.ts'
import { suggestionsFor } from '../../../src/model/race/suggestions.ts'
import { readCluster } from '../../../src/model/read.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY as registry } from '../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { markupOf, plain, textsIn } from '../../support/page-text/render.tsx'
import { barsIn, showComparison } from '../../support/race.ts'
import { stubWidth } from '../../support/width.ts'

stubWidth(320)

/** Starts the race of two timeouts, and pauses it before either run has finished. */
async function openRace(t = en) {
  const scenario = defaultScenario(registry, 12)
  const run = openLocalRun(scenario)
  await drawAt(run, 100)
  const { manager, playOut } = showComparison(run)
  await startRace(run, suggestionsFor(scenario, registry)[0])
  const otherRun = await playOut(11)
  const pairing = describePairing(run, manager.store.get().comparison, t)
  const tell = createComparisonNarrator(run)
  const hear = () => plain(tell({ otherRun, pairing, hasPanel: true, t }))
  const shown = (pattern) => textsIn(markupOf(<ComparisonPanel run={run} />, t), pattern)[0]
  return { run, otherRun, names: pairing.names.map(plain), playOut, hear, shown }
}

test.each([en, zh])('the question is said once, and each answer as the panel shows it', async (t) => {
  const { run, names, playOut, hear, shown } = await openRace(t)
  const opening = hear()
  for (const part of [...names, shown(/<h2>(.*?)<\/h2>/g)]) expect(opening).toContain(part)
  expect(hear()).toBe('')
  const answers = new Set()
  for (let finished = 0; finished < 2; finished++) {
    run.player.play()
    expect(hear()).toBe(t.transport.playing.forward)
    await playOut()
    const answer = shown(/<p class="comparison-answer".*?>(.*?)<\/p>/g)
    const heard = hear()
    expect(heard.replaceAll(' ', '')).toContain(answer.replaceAll(' ', ''))
    expect(heard).not.toContain(shown(/<h2>(.*?)<\/h2>/g))
    const [times] = Object.values(barsIn(markupOf(<ComparisonPanel run={run} />, t)))
    for (const time of times) expect(heard).toContain(time)
    answers.add(times.join())
  }
  expect(answers.size).toBe(2)
})

test('a round tells how both runs stand, and a message gives both captions', async () => {
  const { run, otherRun, names, playOut, hear } = await openRace()
  hear()
  await run.player.step(1)
  await playOut()
  const standings = names.map((name) => `${name}: \\d+ of 11 ha(s|ve) detected n\\d+.*`).join(' ')
  expect(hear()).toMatch(new RegExp(`^round 12, 3.00 s. ${standings}$`))
  await run.player.stepMessage(1)
  await playOut()
  const heard = hear()
  for (const [side, each] of [run, otherRun].entries())
    expect(heard).toContain(plain(`${names[side]}: ${readCluster(each, en).caption().text}`))
})
