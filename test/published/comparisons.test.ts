/** Comparisons that 1.8.0 stored open with both of the digests that they had then, or say why not, and start nothing. */
import { expect, test } from 'vitest'
import { showMoment } from '../../src/features/course/page/playlist/stops.ts'
import { readFile } from '../../src/formats/reader.ts'
import { defaultScenario } from '../../src/session/default-scenario.ts'
import { readFragment } from '../../src/session/share/link.ts'
import { WORKER_REGISTRY as registry } from '../../src/sim/engine/browser-registry.ts'
import { openFile, openLocalRun } from '../support/open-run.ts'
import { showComparison } from '../support/race.ts'
import comparisons from './comparisons-4bb27f8d.json' with { type: 'json' }

/** The second run removes a seed node, so edition 9 has changed its digest. */
const CORRECTED = { 'a shorter timeout': 'e71f575ec468d665' }

const OPENERS = {
  link: (run, { link }) => run.openLink(readFragment(link, registry).value),
  'saved run': (run, { file }) => openFile(run, JSON.stringify(file)),
  // A lesson file is a playlist whose stops have questions.
  playlist: (run, { playlist }) =>
    showMoment(run, readFile(playlist, ['lesson'], { registry }).value.lesson.questions[0]),
}

test.each(comparisons.flatMap((stored) => Object.keys(OPENERS).map((kind) => [stored.name, kind, stored])))(
  '%s, as a %s',
  async (_, kind, stored) => {
    const run = openLocalRun(defaultScenario(registry))
    const { playOut } = showComparison(run)
    await OPENERS[kind](run, stored)
    const otherRun = await playOut()
    expect(run.frame.tick).toBe(stored.file.tick)
    const corrected = CORRECTED[stored.name]
    expect([run.digest(), otherRun.digest()]).toEqual([stored.digests[0], corrected ?? stored.digests[1]])
    if (corrected && kind !== 'playlist') expect(run.store.get().error?.code).toBe('corrected-rules')
    expect(run.viewState.get().twin.both).toBe(stored.both)
  },
)
