/** How a lesson brings the page to where it is, and learns what the run says to the question that is on. */
import type { Scenario } from '../../../core/scenario.ts'
import type { Question } from '../../../lessons/lesson.ts'
import { lookAt, putOn } from '../home.ts'
import { outcomeOf } from '../outcome.ts'
import type { LessonStage } from './stage.ts'

export interface Way {
  /** Whether the page is still on its way. */
  isUnderWay(): boolean
  /** Brings the page to where the lesson is. */
  show(): Promise<void>
  /** Goes to the answer at once, wherever the run is on its way to it, and plays no more. */
  skip(): Promise<void>
  /** Notes what happened as soon as the run knows, which is before anybody can see it. */
  note(): void
  /** Whatever is still under way goes no further. */
  end(): void
}

/** `nameOf` says what the branch of a question is called. */
export function createWay(stage: LessonStage, nameOf: (question: number) => string): Way {
  const { run, store, scenarios } = stage
  const { player, looks } = run
  /** Whoever is quicker than the run goes on from where he wants to be, and not from where the run is. */
  let wish = 0
  let isMoving = false
  /** How many rounds there were when it was last looked whether it has happened. */
  let roundsRead = -1

  const note = (): void => {
    const question = stage.asked()
    const { question: at, outcomes } = store.get()
    if (question === null || outcomes[at] || run.trace.rounds === roundsRead) return
    roundsRead = run.trace.rounds
    const outcome = outcomeOf(question, { scenario: run.store.get().scenario, trace: run.trace })
    if (outcome) store.set({ outcomes: outcomes.with(at, outcome) })
  }

  /** Puts the run of the question on the page, unless somebody wishes for another one meanwhile. */
  const putRunOn = async (mine: number): Promise<void> => {
    const { question: at, beat } = store.get()
    const { looks: wanted, roundsPerSecond } = stage.experiment()
    isMoving = true
    player.pause()
    const wasMine = stage.isMine()
    if (!wasMine) await putOn(run, scenarios[at] as Scenario, nameOf(at))
    if (mine !== wish) return
    isMoving = false
    roundsRead = -1
    // Who has chosen another view to watch the run in keeps it.
    if (!wasMine || beat !== 'run') lookAt(run, wanted)
    player.setSpeed(roundsPerSecond)
  }

  /** Stands where the question is asked, and plays from there once it was. */
  const showStart = async ({ askedTick: start = 0 }: Question, mine: number): Promise<void> => {
    const { question: at, beat } = store.get()
    player.hold(start)
    await player.seek(start)
    if (mine !== wish || beat === 'ask') return
    player.hold(store.get().outcomes[at]?.tick ?? null)
    player.play()
  }

  /** Stands where the answer is, which a link may want before the run was ever played. */
  const showEnd = async (question: Question, mine: number): Promise<void> => {
    player.hold(null)
    const at = store.get().question
    if (!store.get().outcomes[at]) await player.seek(question.lastRound * run.trace.ticksPerRound)
    if (mine !== wish) return
    note()
    const outcome = store.get().outcomes[at]
    if (!outcome) return
    await player.seek(outcome.tick)
    if (mine === wish) looks.set({ selected: outcome.marked })
  }

  return {
    isUnderWay: () => isMoving,
    note,
    async show() {
      const mine = ++wish
      const question = stage.asked()
      const { beat } = store.get()
      await putRunOn(mine)
      if (mine !== wish) return
      if (question === null) player.hold(null)
      else await (beat === 'ask' || beat === 'run' ? showStart : showEnd)(question, mine)
    },
    async skip() {
      const mine = ++wish
      const question = stage.asked()
      await putRunOn(mine)
      if (mine !== wish || question === null) return
      player.hold(store.get().outcomes[store.get().question]?.tick ?? null)
      // It is held at the very moment, which is before that round.
      await player.seek(question.lastRound * run.trace.ticksPerRound)
    },
    end: () => void wish++,
  }
}
