/** The command that starts the same protocol with another number of nodes. */
import { UNKNOWN } from '../sim/core/belief.ts'
import { carryOverActions } from '../sim/core/carry-over.ts'
import { scenarioDeclaration } from '../sim/core/custom-protocol.ts'
import { err, type Result } from '../sim/core/result.ts'
import { checkSupported, readScenario, type Scenario } from '../sim/core/scenario.ts'
import { isRunning } from '../sim/trace/frame.ts'
import { detectionCountsOf } from '../sim/trace/queries/detection.ts'
import { openScenario } from './branch-commands.ts'
import { sameScenario } from './equality.ts'
import { spreadsRumour } from './followed.ts'
import type { Cursor } from './player/cursor.ts'
import type { CommandContext } from './reconciler.ts'
import { resizeOverlay } from './rerun/overlay-params.ts'
import { scaleUp } from './samples/scale-up.ts'

/** A partitioned cluster or a faulty script may never join. */
const MAX_ROUNDS = 32

export function createResize(parts: CommandContext): (nodes: number) => Promise<void> {
  const { registry, loadRegistry, cursor, commands, wanted, reportError } = parts
  /** The scenario that was started last, and its settings before they were scaled up. */
  let last: { readonly started: Scenario; readonly params: Scenario['params'] } | null = null

  /**
   * A large cluster gets settings that suit it, and one that is too large for relay gets gossip and a notice. The next
   * size starts from the earlier settings again, unless the user has changed them since.
   */
  const withNodes = (
    scenario: Scenario,
    nodes: number,
  ): { resized: Scenario; notice: Result<null> | null } => {
    const earlier = last && sameScenario(last.started, { ...scenario, actions: [] }) ? last : scenario
    const params = { ...earlier.params, ...resizeOverlay(scenario, nodes) }
    const size = checkSupported({ ...scenario, nodes, params, actions: [] }, registry)
    const notice =
      !size.ok && size.error.code === 'too-large-for-relay' ? err('relay-replaced', size.error.values) : null
    const resized = {
      ...scenario,
      nodes,
      params: notice ? { ...params, spread: 'gossip' } : params,
      actions: [],
    }
    const started = nodes > registry.maximumNodes ? scaleUp(resized) : resized
    last = { started, params }
    const actions = carryOverActions(scenario, started, registry).retained
    return { resized: { ...started, actions }, notice }
  }

  /** The round by which the nodes usually know each other, or the later one at which faults were being watched. */
  const firstRoundOf = (scenario: Scenario): number => {
    const { nodes, actions } = scenario
    const protocol = scenarioDeclaration(scenario, registry)
    // For a protocol that spreads data or a single rumour, the start is the part worth watching.
    if (protocol.holds.kind !== 'member-list' || spreadsRumour(protocol)) return 0
    // A large cluster's rounds take too long to go further.
    const keepsRound = actions.length > 0 && nodes <= registry.maximumNodes
    const watched = keepsRound ? Math.ceil(wanted.tick / wanted.scenario.params.ticksPerRound) : 0
    return Math.min(Math.max(Math.ceil(Math.log2(nodes)) + 2, watched), MAX_ROUNDS)
  }

  /** Resolves to the round at which the run has opened; null if it has not. */
  const open = async (nodes: number): Promise<number | null> => {
    const { resized, notice } = withNodes(wanted.scenario, nodes)
    const read = reportError(readScenario(resized, loadRegistry))
    if (!read.ok) return null
    const round = firstRoundOf(read.value)
    const opened = await openScenario(parts, read.value, { tick: round * read.value.params.ticksPerRound })
    if (opened.ok && notice) reportError(notice)
    return opened.ok ? round : null
  }
  const tickOf = (round: number): number => round * wanted.scenario.params.ticksPerRound

  return async (nodes) => {
    const opening = commands.run(() => open(nodes))
    const isLeftAt = (round: number): boolean => {
      const isMoving = wanted.isPending || cursor.store.get().playing
      return !isMoving && wanted.scenario.nodes === nodes && wanted.tick === tickOf(round)
    }
    const finishJoining = async (signal?: AbortSignal): Promise<void> => {
      for (let round = await opening; round && round + 2 <= MAX_ROUNDS; round += 2) {
        if (signal?.aborted || !isLeftAt(round) || hasJoined(cursor, round)) return
        await wanted.set({ tick: tickOf(round + 2) })
      }
    }
    // Later commands count from the end of the join. A large cluster's takes too long to keep them waiting.
    const joining = nodes > registry.maximumNodes ? finishJoining() : commands.search(finishJoining)
    await Promise.all([opening, joining])
  }
}

/** A large cluster records only who knows the focus member. */
function hasJoined({ recording, frameAtCursor }: Cursor, round: number): boolean {
  if (recording.samples) {
    const sample = recording.samples.at(round)
    if (sample === null) return true
    const { beliefs, up, member } = sample
    return beliefs.every((belief, node) => belief !== UNKNOWN || up[node] !== 1 || node === member)
  }
  const frame = frameAtCursor()
  return frame.up.every((_, node) => !isRunning(frame, node) || detectionCountsOf(frame, node).unaware === 0)
}
