/** The session's state: the current scenario, the branches and the undo history. */
import type { InputError } from '../sim/core/result.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import type { Crash } from '../sim/engine/engine.ts'
import { type Branch, rootBranch, type UndoStep } from './branches.ts'
import type { ProtocolSettings } from './commands/new-cluster.ts'
import type { Replay } from './incident/replay.ts'
import type { RecordingKind } from './recording/recording.ts'

/** A link or file that waits for the user's consent, because its cluster needs much memory. */
export interface MemoryQuestion {
  readonly nodes: number
  readonly megabytes: number
  answer(opens: boolean): void
}

/** A visit to another run. It is plain data, so that it can be stored for a reload. */
export interface Visit {
  /** A lesson or another part of the course, a script's failing run, or the simulation of a finding in logs. */
  readonly kind: 'lesson' | 'failure' | 'finding'
  /** The branch to return to; null if the visited run came from a file. */
  readonly home: number | null
  /** The visited run and its continuations. A lesson lists none, because it goes on whichever run is shown. */
  readonly branches: readonly number[]
  /** The test or invariant that fails, or the finding's title. */
  readonly name?: string
  /** The results that a failed test is among. */
  readonly bench?: string
}

/** Immutable. */
export interface RunState {
  readonly status: 'starting' | 'ready' | 'failed'
  /** Why the cluster has failed, if that is known. */
  readonly failure: InputError | null
  /** The simulated run's kind, also while an incident is in front of it. */
  readonly kind: RecordingKind
  /** The open incident. Everything else here describes the simulated run, which waits behind it. */
  readonly replay: Replay | null
  /** The incident that was closed last. */
  readonly closedReplay: Replay | null
  /** The scenario that is recorded and drawn. */
  readonly scenario: Scenario
  /** The scenario that the commands have asked for. Controls show it, and the branches and undo steps go with it. */
  readonly wantedScenario: Scenario
  /** Whether any command has moved or changed the run since the session began. */
  readonly isUsed: boolean
  /** All branches, including the current one. The others hold the position where they were left. */
  readonly branches: readonly Branch[]
  /** The current branch. */
  readonly branch: number
  /** Latest last. `visitOf` finds those that are under way. */
  readonly visits: readonly Visit[]
  /** The undo stack, latest last. */
  readonly history: readonly UndoStep[]
  /** The redo stack, latest last. Any other change clears it. */
  readonly undone: readonly UndoStep[]
  readonly protocolSettings: ProtocolSettings
  /** How much of a slow rerun has been computed, from 0 to 1; null if none is under way. */
  readonly rerunProgress: number | null
  readonly question: MemoryQuestion | null
  readonly crashes: readonly Crash[]
  /** The last error, until a command succeeds. */
  readonly error: InputError | null
}

/** Returns the change that closes the open incident, if any, and keeps it for reopening. */
export function closingIncident({ replay }: RunState): Partial<RunState> {
  replay?.pause()
  return replay ? { replay: null, closedReplay: replay, error: null } : {}
}

export function initialRunState(scenario: Scenario): RunState {
  return {
    status: 'starting',
    failure: null,
    kind: 'trace',
    replay: null,
    closedReplay: null,
    scenario,
    wantedScenario: scenario,
    isUsed: false,
    branches: [rootBranch(0, scenario)],
    branch: 0,
    visits: [],
    history: [],
    undone: [],
    protocolSettings: {},
    rerunProgress: null,
    question: null,
    crashes: [],
    error: null,
  }
}
