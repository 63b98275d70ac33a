/** The three baselines without gossip. Their nodes know every address that they need from the start. */
import { DEAD } from '../../sim/core/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { DEFAULT_PRESENTER, timeoutColumns } from './defaults.ts'
import { NO_TIMEOUT, type NodePair, type Presenter } from './presenter.ts'

const MONITOR = 0

const knowsAddress = (): boolean => true

export const allToAll: Partial<Presenter> = {
  wiring: () => ({ shape: 'mesh', pairs: () => null, knowsAddress }),
}

export const central: Partial<Presenter> = {
  columns(source) {
    const { timeout } = timeoutColumns(source, Number(source.run.schedule.scenario.params.tFailMs))
    return {
      ...DEFAULT_PRESENTER.columns(source),
      // Only the monitor has a timeout. The others adopt its verdicts.
      timeout: (observer, member) => (observer === MONITOR && timeout?.(observer, member)) || NO_TIMEOUT,
    }
  },
  wiring: ({ frame }) => ({
    shape: 'star',
    pairs: () => [...frame.up.keys()].flatMap((node) => (node === MONITOR ? [] : [[MONITOR, node]])),
    knowsAddress,
  }),
}

export const ring: Partial<Presenter> = {
  wiring({ run, frame }) {
    const { nodes, beliefs } = frame
    const { watchers, repair } = run.schedule.scenario.params
    /** The members that a node calls (direction 1) or monitors (direction −1), by its own list. */
    const neighbours = (node: number, direction: number): NodePair[] => {
      const pairs: NodePair[] = []
      for (let step = 1; step < nodes && pairs.length < Number(watchers); step++) {
        const other = (node + direction * step + nodes) % nodes
        if (!repair || beliefs[node * nodes + other] !== DEAD) pairs.push([node, other])
      }
      return pairs
    }
    const pairs = (): NodePair[] =>
      [...frame.up.keys()]
        .filter((node) => isRunning(frame, node))
        .flatMap((node) => [...neighbours(node, 1), ...neighbours(node, -1)])
    return { shape: 'ring', pairs, knowsAddress }
  },
}
