/** Grades a script by what its cluster does. The page and the `grade` command share this. */
import type { Scenario } from '../../../sim/core/scenario.ts'
import { explainFinding, type FailingCase } from './failing-case.ts'
import {
  accuracy,
  CALM,
  crash,
  crashes,
  join,
  LOSSY,
  MEMBERSHIP_TESTS,
  ONE_CRASH,
} from './membership-tests.ts'
import { SYMPTOM_TESTS } from './symptom-tests.ts'
import { BASIC_TESTS, type LabTest } from './test-names.ts'
import { runSetup, type Setup, type SharedStart, type Test, TestFailure, type TestRun } from './test-run.ts'

export interface GradeRequest {
  /** Contains the script. */
  readonly scenario: Scenario
  /** The coding task that the script solves. Without one, it is a protocol of its own. */
  readonly task?: string
  /** The tests of a protocol of its own. Defaults to the basic ones. */
  readonly tests?: readonly LabTest[]
  /** Varies the faults and the nodes' random choices. */
  readonly seed?: number
}

type TestName = 'symptom' | LabTest

interface TestResult {
  readonly name: TestName
  readonly status: 'passed' | 'failed' | 'skipped' | 'pending'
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
  /** Null for a task, and if the script cannot complete the runs. */
  readonly figures: Figures | null
}

const WRONG_CLOCK: Setup = { ...LOSSY, actions: [{ at: 400, kind: 'offset', node: 5, aheadMs: -10_000 }] }

/** `onProgress` gets the results so far before each test. */
export function gradeScript(
  { scenario, task, tests: names = BASIC_TESTS, seed }: GradeRequest,
  onProgress?: (grade: Grade) => void,
): Grade {
  const runs = new Map<string, TestRun>()
  const starts: SharedStart[] = []
  const play = (setup: Setup): TestRun => {
    const key = JSON.stringify(setup)
    const run = runs.get(key) ?? runSetup(scenario, setup, seed, starts)
    runs.set(key, run)
    return run
  }
  const selected = testsFor(task, names)
  const tests = selected.map(([name]): TestResult => ({ name, status: 'pending' }))
  for (const [index, [name, test]] of selected.entries()) {
    onProgress?.({ passed: false, tests: [...tests], figures: null })
    tests[index] = tests.some(endsGrading)
      ? { name, status: 'skipped' }
      : resultOf(name, () => test(play, seed))
  }
  const passed = tests.every(({ status }) => status === 'passed')
  const figures = task !== undefined || tests.some(endsGrading) ? null : attempt(() => measure(play))
  return { passed, tests, figures: figures instanceof TestFailure ? null : figures }
}

function resultOf(name: TestName, test: () => void): TestResult {
  const outcome = attempt(test)
  if (!(outcome instanceof TestFailure)) return { name, status: 'passed' }
  return { name, status: 'failed', failure: explainFinding(outcome.scenario, outcome.finding) }
}

/** If a cluster does not even form without faults, the later tests would only repeat that. */
function endsGrading({ name, failure }: TestResult): boolean {
  if (!failure) return false
  if (name === 'symptom') return true
  return name === 'join' && failure.scenario.actions.length === 0 && failure.finding.code !== 'accused'
}

/** A task has the membership tests too, or a script that does nothing would cure most symptoms. */
function testsFor(
  task: string | undefined,
  names: readonly LabTest[],
): readonly (readonly [TestName, Test])[] {
  const membership = Object.entries({ join, accuracy, crash, crashes }) as [TestName, Test][]
  if (task === undefined) return names.map((name) => [name, MEMBERSHIP_TESTS[name]])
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

/** The worker sends each `Grade` so far as an event. */
export type GradeCalls = { grade(request: GradeRequest): void }
