/** The views of an incident, as the registry loads them. */
import type { ComponentType } from 'react'
import type { RunProps } from '../../session/session.ts'
import { readLoggedCluster } from '../cluster/logged.ts'
import { GraphView } from '../graph/graph-view.tsx'
import { useRun } from '../use-run.ts'
import { LoggedLanes } from './logged-lanes.tsx'
import { LoggedMatrix } from './logged-matrix.tsx'
import type { ReplayProps } from './use-replay.ts'

function ofRun(View: ComponentType<ReplayProps>): ComponentType<RunProps> {
  return function LoggedView({ run }) {
    const replay = useRun(run, (state) => state.replay)
    return replay && <View replay={replay} />
  }
}

function LoggedGraph({ run }: RunProps) {
  return <GraphView run={run} read={readLoggedCluster} />
}

export const LOGGED_VIEWS = {
  graph: LoggedGraph,
  matrix: ofRun(LoggedMatrix),
  lanes: ofRun(LoggedLanes),
}
