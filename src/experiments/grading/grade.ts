/** Grades a script by what its cluster does. The page and the `grade` command share this. */
import type { Scenario } from '../../sim/core/scenario.ts'
import { accuracy, CALM, crash, crashes, join, ONE_CRASH } from './membership-tests.ts'
import { SYMPTOM_TESTS } from './symptom-tests.ts'
import { type Finding, runSetup, type Setup, type Test, TestFailure, type TestRun } from './test-run.ts'

export interface GradeRequest {
  /** Contains the script. */
  readonly scenario: Scenario
  /** The coding task that the script solves. Without one, it is a protocol of its own. */
  readonly task?: string
}

type TestName = 'symptom' | 'join' | 'accuracy' | 'crash' | 'crashes' | 'loss'

/** What went wrong, and the run that shows it. */
export interface FailingCase {
  readonly scenario: Scenario
  readonly finding: Finding
}

interface TestResult {
  readonly name: TestName
  readonly status: 'passed' | 'failed' | 'skipped'
  readonly failure?: FailingCase
}

/** Reported, but not graded. */
export interface Figures {
  /** Until all nodes have detected one crash; null if they do not. */
  readonly detectionMs: number | null
  readonly messagesPerNodePerSecond: number
  readonly falsePositives: number
  readonly falsePositivesWithLoss: number
  /** A protocol may assume correct clocks, so even a crash fails no test. The figure is then null. */
  readonly falsePositivesWithWrongClock: number | null
}

export interface Grade {
  readonly passed: boolean
  readonly tests: readonly TestResult[]
  /** Null for a task, and if the tests ended early. */
  readonly figures: Figures | null
}

const LOSSY: Setup = { ...CALM, actions: [{ at: 0, kind: 'loss', percent: 10 }] }
const WRONG_CLOCK: Setup = { ...CALM, actions: [{ at: 400, kind: 'offset', node: 5, aheadMs: -10_000 }] }

export function gradeScript({ scenario, task }: GradeRequest): Grade {
  const runs = new Map<Setup, TestRun>()
  const play = (setup: Setup): TestRun => {
    const run = runs.get(setup) ?? runSetup(scenario, setup)
    runs.set(setup, run)
    return run
  }
  let hasEnded = false
  const tests = testsFor(task).map(([name, test]): TestResult => {
    if (hasEnded) return { name, status: 'skipped' }
    const outcome = attempt(() => test(play))
    if (!(outcome instanceof TestFailure)) return { name, status: 'passed' }
    const { finding } = outcome
    // The later tests would say nothing: a node that knows nobody accuses nobody.
    hasEnded = name === 'symptom' || name === 'join' || finding.code === 'error' || finding.code === 'storm'
    return { name, status: 'failed', failure: { scenario: outcome.scenario, finding } }
  })
  const passed = tests.every(({ status }) => status === 'passed')
  return { passed, tests, figures: hasEnded || task !== undefined ? null : measure(play) }
}

/** A task has the membership tests too, or a script that does nothing would cure most symptoms. */
function testsFor(task: string | undefined): readonly (readonly [TestName, Test])[] {
  const membership = Object.entries({ join, accuracy, crash, crashes }) as [TestName, Test][]
  if (task === undefined) return [...membership, ['loss', (play) => void play(LOSSY)]]
  const symptom = SYMPTOM_TESTS[task]
  if (!symptom) throw new Error(`there is no task called ${task}`)
  return [['symptom', symptom], ...membership]
}

function measure(play: (setup: Setup) => TestRun): Figures {
  const calm = play(CALM).report
  const skewed = attempt(() => play(WRONG_CLOCK))
  return {
    detectionMs: play(ONE_CRASH).report.killed[0]?.detectionMs ?? null,
    messagesPerNodePerSecond: calm.messages / (CALM.nodes * CALM.seconds),
    falsePositives: calm.falsePositives,
    falsePositivesWithLoss: play(LOSSY).report.falsePositives,
    falsePositivesWithWrongClock: skewed instanceof TestFailure ? null : skewed.report.falsePositives,
  }
}

function attempt<T>(work: () => T): T | TestFailure {
  try {
    return work()
  } catch (error) {
    if (error instanceof TestFailure) return error
    throw error
  }
}

/** The worker sends the `Grade` as an event. */
export type GradeCalls = { grade(request: GradeRequest): void }
