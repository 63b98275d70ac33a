/** The commands that load a scenario or switch between branches. */
import { carryOverActions } from '../../sim/core/actions/carry-over.ts'
import { err, ok, type Result } from '../../sim/core/result.ts'
import { checkSupported, readScenario, type Scenario } from '../../sim/core/scenario.ts'
import { NEVER } from '../../sim/core/time/clock.ts'
import {
  type Branch,
  checkBranchLimit,
  isUntouched,
  renumberBranches,
  rootBranch,
  updateBranch,
} from '../branches.ts'
import { NO_DIFFERENCE, readComparison } from '../comparison/comparison.ts'
import { ownClusterOf } from '../comparison/own-cluster.ts'
import { isOriginalSystem, menuEntryOf } from '../original-system.ts'
import { divergence } from '../recording/divergence.ts'
import { closingIncident } from '../state.ts'
import type { ViewState } from '../view-state.ts'
import {
  FIRST_WRITES,
  openingTickOf,
  type ProtocolSettings,
  rememberSettings,
  resizedChanges,
  settingsFor,
  withSettings,
} from './new-cluster.ts'
import type { Change, CommandContext } from './reconciler.ts'

export interface BranchCommands {
  /** Validates and opens an untrusted scenario. */
  load(raw: unknown, opening?: Opening): Promise<Result<Scenario>>
  /** Like `load`, but if the scenario shares its past with the current one, the cursor stays within that past. */
  continueWith(scenario: Scenario, name: string): Promise<Result<Scenario>>
  /** Opens a cluster without faults that has another number of nodes. */
  resize(nodes: number): Promise<void>
  /**
   * Opens a cluster without faults that runs the protocol of `initial`, with its settings unless the user has their own.
   * The original system counts as another protocol, whose settings are fixed.
   */
  switchProtocol(initial: Scenario): Promise<void>
  /** Replaces the settings that the protocols remember. */
  setProtocolSettings(protocolSettings: ProtocolSettings): void
  /** Switches to a branch, at the position where it was left. */
  switchBranch(branch: number): Promise<void>
  /** Names a branch, or clears its name with null. */
  rename(branch: number, name: string | null): void
}

interface Opening {
  /** The position to open at. Defaults to the start. */
  readonly tick?: number
  /** The new branch's name. */
  readonly name?: string
  /** Whether to discard the current run, unless it has an undo history or a visit. */
  readonly instead?: boolean
  /** Whether to keep the current run even if it was never played. */
  readonly isUndoable?: boolean
  /**
   * Whether the user has chosen another protocol or size. It opens where it is worth watching, as an undo step, and
   * the current run's settings are remembered.
   */
  readonly isSwitch?: boolean
  /** What to show of the new run. */
  readonly viewState?: Partial<ViewState>
}

export function createBranchCommands(parts: CommandContext): BranchCommands {
  const { registry, loadRegistry, store, commands, wanted, reportError } = parts
  return {
    async load(raw, opening) {
      const read = reportError(readScenario(raw, loadRegistry))
      return read.ok ? commands.run(() => openScenario(parts, read.value, opening)) : read
    },
    continueWith: (scenario, name) =>
      commands.run(async () => {
        const fork = divergence(wanted.scenario, scenario, registry.faults)
        if (fork === -1) return openScenario(parts, scenario, { name })
        const { branches } = wanted
        const capacity = reportError(checkBranchLimit(branches))
        if (!capacity.ok) return capacity
        const tick = Math.min(Math.floor(wanted.tick), fork ?? NEVER)
        const branch = { ...rootBranch(branches.length, scenario), name, cursorTick: tick, seenTick: tick }
        await switchTo(parts, branch, [...branches, branch])
        return ok(scenario)
      }),
    resize: (nodes) => commands.run(() => openCluster(parts, { ...wanted.scenario, nodes })),
    switchProtocol: (initial) =>
      commands.run(async () => {
        const left = wanted.scenario
        if (menuEntryOf(initial) === menuEntryOf(left)) return
        // The original system relays, and at twice its initial size that takes eight times the messages.
        const nodes = isOriginalSystem(initial) ? Math.min(left.nodes, initial.nodes) : left.nodes
        await openCluster(parts, { ...initial, nodes, seed: left.seed }, initial)
      }),
    setProtocolSettings: (protocolSettings) => store.set({ protocolSettings }),
    switchBranch: (id) =>
      commands.run(async () => {
        const { branch, branches } = store.get()
        if (id !== branch && branches[id]) await switchTo(parts, branches[id])
        else await wanted.caughtUp()
      }),
    rename: (branch, name) => store.set({ branches: updateBranch(store.get().branches, branch, { name }) }),
  }
}

/** Pauses, and switches to a branch as one undo step. */
export function switchTo(
  parts: CommandContext,
  branch: Branch,
  branches = parts.wanted.branches,
): Promise<void> {
  const { store, cursor, wanted } = parts
  cursor.store.set({ playing: false })
  store.set(closingIncident(store.get()))
  return wanted.push({ ...toBranch(parts, branch), branches })
}

/** Returns the change that switches to a branch, at the position where it was left. */
export function toBranch({ registry, wanted }: CommandContext, branch: Branch): Change {
  const { id, scenario, cursorTick: tick, seenTick } = branch
  const transition = divergence(wanted.scenario, scenario, registry.faults) === -1 ? 'open' : undefined
  return { branches: wanted.branches, branch: id, scenario, tick, seenTick, transition }
}

/** Adds branches and opens the one numbered `shown`. Returns its scenario. */
export function openBranches(
  { registry, store, wanted, reportError }: CommandContext,
  added: readonly Branch[],
  shown: number,
  { tick, instead = false, isSwitch = false, isUndoable = isSwitch }: Opening = {},
): Result<Scenario> {
  const { history, visits } = store.get()
  const isNeeded = isUndoable || history.length > 0 || visits.length > 0
  const discards = !isNeeded && (instead || isUntouched(wanted.branches))
  const kept = discards ? [] : wanted.branches
  const capacity = reportError(checkBranchLimit(kept, added.length))
  if (!capacity.ok) return capacity
  const branches = [...kept, ...renumberBranches(added, kept.length)]
  const { id, scenario, seenTick } = branches[kept.length + shown] as Branch
  tick ??= isSwitch ? openingTickOf(scenario, registry) : 0
  const change: Change = { branches, branch: id, scenario, tick, seenTick, transition: 'open' }
  if (isSwitch)
    store.set({
      protocolSettings: rememberSettings(
        store.get().protocolSettings,
        ownClusterOf(store.get(), registry),
        registry,
      ),
    })
  if (discards) void wanted.set({ ...change, undone: [] })
  else void wanted.push(change, { isSwitch })
  return ok(scenario)
}

/**
 * Opens a cluster without faults, where it is worth watching, and goes on playing if the current run was. `initial` has
 * the settings for a protocol that remembers none.
 */
async function openCluster(parts: CommandContext, cluster: Scenario, initial = cluster): Promise<void> {
  const { registry, loadRegistry, store, viewState, cursor, wanted, reportError } = parts
  // A comparison that goes on needs the settings that its question made.
  const left = viewState.get().twin ? wanted.scenario : ownClusterOf(store.get(), registry)
  const stored = rememberSettings(store.get().protocolSettings, left, registry)[cluster.protocol]
  const settings = settingsFor(cluster, left, stored, registry) ?? initial
  const healthy = withSettings(cluster, settings, registry)
  // Like any action, the writes are dropped if the protocol takes none.
  const actions = carryOverActions({ ...healthy, actions: FIRST_WRITES }, healthy, registry).retained
  const read = reportError(readScenario({ ...healthy, actions }, loadRegistry))
  if (!read.ok) return
  const scenario = read.value
  const { playing } = cursor.store.get()
  const comparison = readComparison(viewState.get().twin, registry)
  if (!openBranches(parts, [rootBranch(0, scenario)], 0, { isSwitch: true }).ok) return
  // The comparison run loses its faults too, and its settings belong to the protocol.
  const keepsComparison = cluster === initial && comparison?.changes.length
  viewState.set({
    twin: keepsComparison
      ? {
          ...comparison,
          ...NO_DIFFERENCE,
          changes: resizedChanges(comparison.changes, left, scenario.nodes, registry),
        }
      : null,
  })
  if (playing) cursor.store.set({ playing })
  await wanted.caughtUp()
  const size = checkSupported(
    isOriginalSystem(cluster) ? cluster : { ...healthy, params: settings.params },
    registry,
  )
  if (!size.ok && size.error.code === 'too-large-for-relay')
    reportError(err('relay-replaced', size.error.values))
}

/** Opens a validated scenario as a new branch. */
export async function openScenario(
  parts: CommandContext,
  scenario: Scenario,
  opening?: Opening,
): Promise<Result<Scenario>> {
  const branch = { ...rootBranch(0, scenario), name: opening?.name ?? null }
  const opened = openBranches(parts, [branch], 0, opening)
  if (opened.ok && opening?.viewState) parts.viewState.load(opening.viewState)
  await parts.wanted.caughtUp()
  return opened
}
