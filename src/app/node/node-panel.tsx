import '../../views/panel/panel-head.css'
import './node-panel.css'
import { useEffect, useRef } from 'react'
import { workerName } from '../../core/shards.ts'
import { nodeAddress, nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { useMessages } from '../../ui/words.ts'
import { describeNodeState } from '../../views/node-state.ts'
import { HealthLine } from '../../views/panel/health-line.tsx'
import { Holders } from '../../views/panel/holders.tsx'
import { MemberList } from '../../views/panel/member-list.tsx'
import { PairDetails } from '../../views/panel/pair-answer.tsx'
import { protocolPanel } from '../../views/panel/registry.ts'
import { useRefresh } from '../../views/use-refresh.ts'
import { useViewState } from '../../views/use-run.ts'
import { FollowNext } from './follow-next.tsx'
import { NodeActions } from './node-actions.tsx'
import { ObserverButton } from './observer-button.tsx'

interface Props {
  readonly run: Run
  readonly node: number
}

/** Shows a node's state, actions and member list. */
export function NodePanel({ run, node }: Props) {
  useRefresh(run)
  const words = useMessages()
  const pair = useViewState(run, (viewState) => viewState.pair)
  const { frame } = run
  const up = frame.up[node] === 1
  // A node that is down has no view of the cluster and produces no stamp to follow.
  const isLookedAt =
    useViewState(run, (viewState) => viewState.observer === node || viewState.followed?.member === node) || up
  const Panel = protocolPanel(run.protocol.panel)
  const section = useRef<HTMLElement>(null)
  // Scroll to the top for each node. The result is discarded because some browsers return a promise from
  // `scrollTo`, which an effect must not return.
  useEffect(() => void section.current?.closest('.panel')?.scrollTo({ top: 0 }), [])
  return (
    <section className="node-panel" ref={section}>
      <div className="panel-head">
        <h2>{nodeName(node)}</h2>
        <p className={up ? 'truth' : 'truth down'}>{describeNodeState(run, node, words)}</p>
        <RoundButton
          icon="close"
          label={words.node.close}
          onClick={() => run.viewState.set({ selected: null })}
        />
      </div>
      <p className="note figure">
        {nodeAddress(node)} · {words.node.worker(workerName(node, frame.up.length))}
      </p>
      <HealthLine run={run} node={node} />
      <NodeActions run={run} node={node} />
      {isLookedAt && (
        <div className="looks">
          <FollowNext run={run} node={node} up={up} />
          <ObserverButton run={run} node={node} />
        </div>
      )}
      {pair?.observer === node && <PairDetails run={run} pair={pair} />}
      {Panel && <Panel run={run} node={node} />}
      {up && (
        <>
          <h3>{words.members.heading}</h3>
          <MemberList run={run} observer={node} />
        </>
      )}
      <Holders run={run} member={node} />
    </section>
  )
}
