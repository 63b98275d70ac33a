/** The graph's lowest level of detail, for large clusters: a dot per node. */
import type { Run } from '../../../session/session.ts'
import { type Dots, GraphView } from '../graph-view.tsx'
import { describeDot, describeFocus } from './describe.ts'
import { createDotRenderer } from './renderer.ts'

const DOTS: Dots = { createRenderer: createDotRenderer, describeNode: describeDot, caption: describeFocus }

export function DotGraph({ run }: { readonly run: Run }) {
  return <GraphView run={run} dots={DOTS} />
}
