/** Keeps the twin of a run as long as somebody looks at it: true to what is compared, and under the same cursor. */
import { bad, type Problem } from '../../core/problem.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import { keyOf, sameScenario } from '../../run/same.ts'
import { createStore, type Watched } from '../../run/store.ts'
import { type Comparison, readComparison } from '../../run/twin/comparison.ts'
import { twinOf } from '../../run/twin/difference.ts'
import { openTwin, type Twin } from '../../run/twin/twin.ts'
import { withTwinCommands } from '../../run/twin/twin-commands.ts'
import { addPainter } from '../../ui/painters.ts'

export interface Compared {
  /** Null while nothing is compared. */
  readonly comparison: Comparison | null
  /** Null while there is none, or none can be. */
  readonly twin: Run | null
  readonly problem: Problem | null
}

export interface TwinKeeper {
  readonly store: Watched<Compared>
  /** Keeps a twin from now on; the answer ends that, and with the last one the twin. */
  hold(): () => void
}

/** Each node of both needs a worker, and a browser runs only so many. */
export const MOST_NODES = 64

const NOTHING: Compared = { comparison: null, twin: null, problem: null }
const keepers = new WeakMap<Run, TwinKeeper>()

/** The keeper of a run's twin; each run has one. */
export function twinKeeperOf(run: Run): TwinKeeper {
  const known = keepers.get(run)
  if (known) return known
  const keeper = createKeeper(run)
  keepers.set(run, keeper)
  return keeper
}

function createKeeper(run: Run): TwinKeeper {
  const store = createStore(NOTHING)
  let twin: Twin | null = null
  let wanted: Scenario | null = null
  let seen: readonly unknown[] = []
  let isBecoming = false
  let holders = 0
  let removePainter = (): unknown => undefined

  const close = (): void => {
    twin?.end()
    twin = null
    wanted = null
  }
  const open = (scenario: Scenario): Run => {
    close()
    wanted = scenario
    twin = openTwin(run, scenario)
    return withTwinCommands(run, twin.run)
  }
  const become = async (current: Twin, scenario: Scenario): Promise<void> => {
    isBecoming = true
    const isSo = await current.become(scenario)
    isBecoming = false
    if (!isSo && twin === current) store.set({ twin: open(scenario) })
  }
  const change = (): void => {
    const { scenario } = run.store.get()
    const comparison = readComparison(run.looks.get().twin, scenario, run.registry)
    const next = comparison && twinOf(scenario, comparison, run.registry)
    const problem = next?.ok === false ? next.problem : next && tooLarge(scenario, next.value)
    if (!next?.ok || problem) {
      close()
      store.set({ comparison, twin: null, problem })
      return
    }
    const isLike = twin !== null && wanted !== null && baseOf(wanted) === baseOf(next.value)
    if (!isLike) store.set({ comparison, twin: open(next.value), problem: null })
    else {
      store.set({ comparison })
      if (twin && wanted && !sameScenario(wanted, next.value)) void become(twin, next.value)
      wanted = next.value
    }
  }
  const look = (): void => {
    const now = [run.store.get().scenario, run.looks.get().twin]
    if (!isBecoming && now.some((part, i) => part !== seen[i])) {
      seen = now
      change()
    }
    twin?.follow()
  }

  return {
    store,
    hold() {
      if (holders++ === 0) {
        removePainter = addPainter(look)
        look()
      }
      return () => {
        if (--holders > 0) return
        removePainter()
        seen = []
        close()
        store.set(NOTHING)
      }
    },
  }
}

function tooLarge(...scenarios: readonly Scenario[]): Problem | null {
  const value = Math.max(...scenarios.map(({ nodes }) => nodes))
  if (value <= MOST_NODES) return null
  const refused = bad('out-of-range', { name: 'nodes', value, minimum: 1, maximum: MOST_NODES })
  return refused.problem
}

/** All that makes a run but what is done to it. */
function baseOf({ protocol, seed, params }: Scenario): string {
  return `${protocol} ${seed} ${keyOf(params)}`
}
