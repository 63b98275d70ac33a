/** The first format of a comparison keeps its meaning, wherever it was stored. */
import { expect, test } from 'vitest'
import { readCustomLessonFragment } from '../../src/features/course/page/playlist/custom-lesson.ts'
import { showMoment } from '../../src/features/course/page/playlist/stops.ts'
import { readComparison } from '../../src/session/comparison/comparison.ts'
import { readFragment, writeLink } from '../../src/session/share/link.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { contentOf } from '../support/files.ts'
import { openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

const scenario = { nodes: 4, actions: [{ at: 20, kind: 'kill', node: 2 }] }

function lessonWith({ view, ...display }) {
  const lesson = { version: 1, title: 'Old', questions: [{ scenario, asked: 0, view, display }] }
  return readCustomLessonFragment(writeLink('ask', JSON.stringify(lesson)), LOCAL_REGISTRY).value
}

const VIEW_STATES = {
  link: (shown) =>
    readFragment(writeLink('run', JSON.stringify({ scenario, ...shown })), LOCAL_REGISTRY).value.viewState,
  'saved run': (shown) =>
    contentOf({ format: 'gossip-playground', version: 1, scenario, ...shown }).run.viewState,
  lesson: (shown) => lessonWith(shown).lesson.questions[0].viewState,
  async playlist(shown) {
    const run = openLocalRun(scenarioOf({}))
    await showMoment(run, lessonWith(shown).written.questions[0])
    return run.viewState.get()
  },
}

test.each(Object.entries(VIEW_STATES))('in a %s', async (_, open) => {
  const comparisonOf = async (twin) =>
    readComparison((await open({ view: 'compare', twin })).twin, LOCAL_REGISTRY)
  const change = { name: 'tFailMs', value: 1000 }
  expect(await comparisonOf(change)).toEqual({ changes: [change], without: [], also: [], both: true })
  expect(await comparisonOf({ name: 'faults', value: null })).toMatchObject({
    changes: [],
    without: scenario.actions,
  })
  const twin = { changes: [change], picture: 'events' }
  expect((await open({ view: 'compare', twin })).compared).toBe('events')
  expect((await open({ view: 'matrix', twin })).compared ?? null, 'while it is not shown').toBeNull()
})

test('a playlist is written with the format that it had, so that its students keep their answers', () => {
  const twin = { name: 'tFailMs', value: 1000 }
  expect(lessonWith({ view: 'compare', twin }).written.questions[0].display.twin).toEqual(twin)
})
