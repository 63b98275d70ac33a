/** The model of a session with a slow engine is the same session, given each command after the last has finished. */
import * as fc from 'fast-check'
import { expect, onTestFinished, test, vi } from 'vitest'
import { withSetting } from '../../src/app/playground/controls/changes.ts'
import { share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { openLocalCluster } from '../support/local-cluster.ts'
import { openLocalRun, stateOf } from '../support/open-run.ts'
import { pickProtocol } from '../support/pick-protocol.ts'
import { scenarioOf } from '../support/play.ts'
import { openSlowRun } from '../support/slow-run.ts'

const scenario = scenarioOf({ nodes: 4, params: { tFailMs: 2000 } })
const linkTo = (tick, seed = 1) => ({ scenario: { ...scenario, seed }, tick, viewState: {}, digest: null })
const DRAGS = { tFailMs: {}, loss: {} }
const slide = (run, name, value) =>
  run.rerun((base) => withSetting(base, name, value, run.registry), DRAGS[name])

/** Each takes a number from 0 to 3. */
const COMMANDS = {
  seek: (run, n) => run.player.seek(n * 117),
  step: (run, n) => run.player.step(n - 1),
  stepMessage: (run, n) => run.player.stepMessage(n === 0 ? -1 : n),
  backToEvent: (run) => run.player.backToEvent(),
  reset: (run) => run.reset(),
  kill: (run, node) => run.inject({ kind: 'kill', node }),
  split: (run) => run.inject({ kind: 'partition', members: '0-1' }),
  join: (run) => run.inject({ kind: 'join', node: 4, through: 0 }),
  schedule: (run, node) => run.act({ kind: 'freeze', node, at: node * 70 }),
  remove: (run) => run.reviseBy(({ actions }) => actions.slice(0, 1).map((old) => ({ old, next: null }))),
  timeout: (run, n) => slide(run, 'tFailMs', 1000 + n * 500),
  loss: (run, n) => slide(run, 'loss', n * 10),
  protocol: (run, n) => pickProtocol(run, n % 2 ? 'swim' : 'heartbeats'),
  // A compared run is never previewed, so this also makes reruns slow.
  compare: (run, n) => run.compare(n === 0 ? null : { changes: [{ name: 'seed', value: 9 }] }),
  load: (run, n) => run.load({ nodes: 3 + n }),
  link: (run, n) => run.openLink(linkTo(n * 60, n)),
  switchBranch: (run, n) => run.switchBranch(n),
  undo: (run) => run.undo(),
  redo: (run) => run.redo(),
  resize: (run, n) => run.resize(5 + n),
  pause: (run) => run.player.pause(),
}

const wantedOf = (run) => run.store.get().wantedScenario

/** Controls that count from the value that they show, with no search among them that would make it wait. */
const CONTROLS = {
  longer: (run) => slide(run, 'tFailMs', wantedOf(run).params.tFailMs + 250),
  add: (run) => run.inject({ kind: 'join', node: wantedOf(run).nodes, through: 0 }),
  enlarge: (run) => run.resize(260),
  // How far Play gets depends on time, so no frame passes.
  play(run) {
    run.player.play()
    return run.player.step(1)
  },
}
const perform = (run, name, n) => (COMMANDS[name] ?? CONTROLS[name])(run, n)

/** Pause is meant to cut these short, so it comes only after they have arrived. It must change nothing else. */
const MOVES = ['seek', 'step', 'stepMessage', 'backToEvent', 'reset']

const names = fc.constantFrom(...Object.keys(COMMANDS), 'undo', 'undo', 'redo', 'compare', 'pause', 'pause')
const scripts = fc.array(fc.tuple(names, fc.nat(3)), { minLength: 2, maxLength: 14, size: 'max' })
const controls = fc.constantFrom(...Object.keys(CONTROLS), 'resize', 'kill', 'undo', 'redo')
const controlScripts = fc.array(fc.tuple(controls, fc.nat(3)), { minLength: 2, maxLength: 6 })

function startWorkers(shards) {
  const cluster = openLocalCluster(shards)
  onTestFinished(() => cluster.dispose())
  return cluster
}

function outcomeOf(run) {
  const { scenario, cursorTick, branch, history, undone, twin } = stateOf(run)
  const { branches } = run.saved()
  return { scenario, cursorTick, branch, branches, history, undone, twin, digest: run.digest() }
}

async function checkScript(script, scheduler) {
  const options = { shared: { ...linkTo(90), scenario }, startWorkers }
  const model = openLocalRun(scenario, options)
  await model.opened
  for (const [name, n] of script) {
    await perform(model, name, n)
    model.player.draw(0, false)
  }

  const delay = () => scheduler.schedule(Promise.resolve())
  const { run, alive } = openSlowRun(scenario, delay, options)
  const hurry = async () => {
    const results = [run.opened]
    const moves = []
    for (const [name, n] of script) {
      await delay()
      run.player.draw(16, true)
      if (name === 'pause') await Promise.all(moves)
      const result = perform(run, name, n)
      results.push(result)
      if (MOVES.includes(name)) moves.push(result)
    }
    await Promise.all(results)
  }
  await scheduler.waitFor(hurry())

  expect(outcomeOf(run)).toEqual(outcomeOf(model))
  expect(stateOf(run)).toMatchObject({ status: 'ready', rerunProgress: null, destinationTick: null })
  expect(alive.size).toBe(run.samples ? 0 : 1)
  expect(run.frameAtCursor().up).toEqual(model.frameAtCursor().up)
  if (run.samples) return
  const fresh = openLocalRun(stateOf(run).scenario)
  await fresh.player.seek(stateOf(run).cursorTick)
  expect(run.digest()).toBe(fresh.digest())
  run.player.draw(0, false)
  expect(run.frame.beliefs).toEqual(fresh.frameAtCursor().beliefs)
}

test(
  'commands give the same run however long the engine takes',
  async () => {
    // No search may time out because the machine is busy.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => vi.useRealTimers())
    await fc.assert(fc.property(scripts, fc.scheduler(), checkScript), { numRuns: share(500, 20) })
  },
  TIMEOUT_MS,
)

slowTest(
  'so do relative commands and Play, also in a large cluster',
  () => fc.assert(fc.property(controlScripts, fc.scheduler(), checkScript), { numRuns: share(100, 10) }),
  TIMEOUT_MS,
)
