/** A lesson's run pauses on the steps that answer its question, and their captions say so. */
import { expect, test } from 'vitest'
import { startLesson } from '../../../../src/features/course/page/lesson-session.ts'
import { LESSONS } from '../../../../src/features/course/registry.ts'
import { loadMessages } from '../../../../src/locales/index.ts'
import { stepAtCursor } from '../../../../src/model/simulated/current-step.ts'
import { readTracedCluster } from '../../../../src/model/traced/cluster.ts'
import { slowTest } from '../../../support/cases.ts'
import { openSmallRun } from '../../../support/small-run.ts'

const en = await loadMessages('en')
const lessons = Object.fromEntries(
  await Promise.all(LESSONS.map(async ({ name, load }) => [name, (await load())[0]])),
)

/** Draws frames until the run is at rest, and returns the caption of the spotlighted step, if there is one. */
async function rest(run) {
  for (let still = 0; still < 5; still = run.player.isMoving ? 0 : still + 1) {
    await new Promise((done) => setTimeout(done, 0))
    await run.revise([])
    run.player.draw(100, true)
  }
  // The first reading requests the message's contents.
  readTracedCluster(run, en).caption()
  await run.details.idle()
  return stepAtCursor(run) && readTracedCluster(run, en).caption().text
}

async function open(name, question, phase = 'ask') {
  const { run } = openSmallRun()
  const session = startLesson(run, lessons[name], {
    branchName: String,
    at: { question, phase },
  })
  while (session.get().isPreparing) await rest(run)
  return { run, session }
}

/** Continues until the answer, and returns the caption at each stop. */
async function playThrough({ run, session }) {
  const captions = []
  do {
    session.next()
    captions.push(await rest(run))
  } while (session.get().isPaused)
  expect(session.get().phase).toBe('reveal')
  return captions
}

/** For each question, what the caption says at each stop. Null stands for an end without a spotlight. */
const STOPS = {
  noticing: [['they mark it stale'], [null]],
  growing: [[null], [null]],
  watchman: [[null]],
  completeness: [['n4 marks it dead', null], [null], [null]],
  pause: [[null]],
  clock: [['they mark it stale'], ['they mark it stale']],
  zombies: [['marks it alive', null]],
  suspicion: [
    ['pings n5', 'asks 3 others', 'n0 marks it suspect', 'marks n5 suspect', 'marks it dead'],
    ['incarnation', null],
  ],
  healing: [['in touch again', null], [null]],
  accused: [['dead', null]],
  replicas: [['updates a', null], [null], ['n5’s entries and updates a', null]],
  averaging: [['n1 adds half of n0’s sum and weight'], [null], ['is lost', null]],
}

const saying = (stops) => stops.map((text) => text && expect.stringContaining(text))

for (const [name, questions] of Object.entries(STOPS))
  for (const [question, stops] of questions.entries())
    slowTest(`question ${question + 1} of ${name} stops on its steps`, async () => {
      expect(await playThrough(await open(name, question))).toEqual(saying(stops))
    })

slowTest('a run that is played again pauses again', async () => {
  const lesson = await open('suspicion', 0)
  for (const _ of ['first', 'again']) {
    expect(await playThrough(lesson)).toEqual(saying(STOPS.suspicion[0]))
    lesson.session.back()
    expect(await rest(lesson.run)).toBe(null)
  }
})

test('Play continues from a pause, and skipping passes the remaining ones', async () => {
  const { run, session } = await open('suspicion', 0)
  session.next()
  await rest(run)
  run.player.play()
  expect(session.get().isPaused).toBe(false)
  expect(await rest(run)).toContain('asks 3 others')
  session.skip()
  expect(await rest(run)).toContain('marks it dead')
  expect(session.get()).toMatchObject({ phase: 'reveal', isPaused: false })
})

test('a link to the answer opens on its step', async () => {
  const { run } = await open('suspicion', 0, 'why')
  expect(await rest(run)).toContain('marks it dead')
})
