/** Player commands that arrive faster than they can be carried out. */
import * as fc from 'fast-check'
import { describe, test } from 'vitest'
import type { Run } from '../../../src/session/session.ts'
import { share, TIMEOUT_MS } from '../../support/cases.ts'
import { stateOf } from '../../support/open-run.ts'
import { openSmallRun } from '../../support/small-run.ts'

type Command = (run: Run) => void

const RUNS = Math.max(8, share(400))

/** The commands that a user can issue while another is still running. */
const commands: fc.Arbitrary<Command> = fc.oneof(
  fc.constant((run: Run) => run.player.play()).map(named('play')),
  fc.constant((run: Run) => run.player.play(true)).map(named('play back')),
  fc.constant((run: Run) => run.player.pause()).map(named('pause')),
  fc.constant((run: Run) => void run.player.runToEvent()).map(named('run to news')),
  fc.constant((run: Run) => void run.player.backToEvent()).map(named('back to news')),
  fc.constant((run: Run) => void run.player.stepMessage(1)).map(named('step a message')),
  fc.constant((run: Run) => void run.act({ kind: 'kill', node: 1 })).map(named('kill')),
  fc.integer({ min: 0, max: 300 }).map((tick) => named(`seek ${tick}`)((run) => void run.player.seek(tick))),
  fc
    .integer({ min: -3, max: 3 })
    .map((rounds) => named(`step ${rounds}`)((run) => void run.player.step(rounds))),
  fc.integer({ min: 1, max: 120 }).map((ms) => named(`draw ${ms}`)((run) => run.player.draw(ms, true))),
)

/** Makes a counterexample show the commands. */
function named(name: string): (command: Command) => Command {
  return (command) => Object.assign((run: Run) => command(run), { [fc.toStringMethod]: () => name })
}

/** Commands, each with the number of engine turns that follow it. After 12, everything has settled. */
const haste = fc.array(fc.tuple(commands, fc.integer({ min: 0, max: 12 })), { maxLength: 8 })

async function pass(turns: number): Promise<void> {
  if (turns === 12) await new Promise((done) => setTimeout(done))
  else for (let turn = 0; turn < turns; turn++) await Promise.resolve()
}

/** Draws frames until no work is pending. */
async function settle(run: Run): Promise<void> {
  // An empty edit runs only after all queued commands.
  for (let round = 0; round < 3; round++) {
    await run.revise([])
    run.player.draw(50, true)
    await new Promise((done) => setTimeout(done))
  }
}

async function openAfter(before: readonly (readonly [Command, number])[]): Promise<Run> {
  const { run } = openSmallRun()
  await run.player.seek(100)
  for (const [command, turns] of before) {
    command(run)
    await pass(turns)
  }
  return run
}

const insist = (holds: boolean, run: Run, otherwise: string): void => {
  const { cursorTick, playing, destinationTick } = stateOf(run)
  if (!holds) throw new Error(`${otherwise}: ${JSON.stringify({ cursorTick, playing, destinationTick })}`)
}

describe('however fast commands arrive', () => {
  test(
    'nothing moves after a pause, except to an action that was just taken',
    async () => {
      await fc.assert(
        fc.property(haste, async (before) => {
          const run = await openAfter(before)
          run.player.pause()
          const { cursorTick } = stateOf(run)
          await settle(run)
          const { cursorTick: end, history } = stateOf(run)
          insist(
            (end === cursorTick || end === history.at(-1)?.cursorTick) && !stateOf(run).playing,
            run,
            `stood at ${cursorTick}`,
          )
        }),
        { numRuns: RUNS },
      )
    },
    TIMEOUT_MS,
  )

  test(
    'the cursor ends at the last requested position',
    async () => {
      await fc.assert(
        fc.property(haste, fc.integer({ min: 0, max: 300 }), async (before, tick) => {
          const run = await openAfter(before)
          void run.player.seek(tick)
          await settle(run)
          insist(stateOf(run).cursorTick === tick && !stateOf(run).playing, run, `sent to ${tick}`)
        }),
        { numRuns: RUNS },
      )
    },
    TIMEOUT_MS,
  )

  test(
    'Play during a seek plays from the target',
    async () => {
      await fc.assert(
        fc.property(
          haste,
          fc.integer({ min: 0, max: 300 }),
          fc.integer({ min: 0, max: 11 }),
          async (before, tick, turns) => {
            const run = await openAfter(before)
            void run.player.seek(tick)
            const from = run.shownTick
            await pass(turns)
            run.player.play()
            for (let frame = 0; frame < 12 && stateOf(run).cursorTick !== tick; frame++) {
              run.player.draw(16, true)
              await pass(frame)
            }
            await settle(run)
            const { cursorTick, playing } = stateOf(run)
            insist(playing && cursorTick >= tick && cursorTick <= tick + 12, run, `from ${from} to ${tick}`)
          },
        ),
        { numRuns: RUNS },
      )
    },
    TIMEOUT_MS,
  )

  test(
    'playback stops on reaching the limit',
    async () => {
      await fc.assert(
        fc.property(haste, fc.boolean(), async (before, isLate) => {
          const run = await openAfter(before)
          void run.player.seek(90)
          run.player.hold(110)
          if (isLate) await settle(run)
          void run.player.seek(200)
          run.player.play()
          await settle(run)
          for (let frame = 0; frame < 10; frame++) run.player.draw(100, true)
          run.player.hold(null)
          await settle(run)
          insist(stateOf(run).cursorTick === 110 && !stateOf(run).playing, run, 'held at 110')
        }),
        { numRuns: RUNS },
      )
    },
    TIMEOUT_MS,
  )
})
