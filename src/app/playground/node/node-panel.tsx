/** The selected node's panel: its state, its fault and follow buttons, and its member list. */

import { type ReactNode, useEffect, useRef } from 'react'
import { lookUpLabel } from '../../../locales/label.ts'
import { nodeAddress, nodeName } from '../../../locales/node-name.ts'
import { capabilitiesOf } from '../../../model/capabilities.ts'
import { presenterFor } from '../../../model/presenters/registry.ts'
import { stampName } from '../../../model/presenters/stamps.ts'
import { memberListsOf } from '../../../model/read-lists.ts'
import { describeNodeState } from '../../../model/simulated/actual-state.ts'
import { isSeedNode, startingSeeds, usesSeeds } from '../../../model/traced/seed-retries.ts'
import { type NodeProps, useLive, useViewState } from '../../../model/use-run.ts'
import { isEmbedded } from '../../../session/page-parts.ts'
import type { RunProps } from '../../../session/session.ts'
import { spreadsRumour } from '../../../session/topic/followed.ts'
import { targetNode } from '../../../session/topic/topic.ts'
import { viewAs } from '../../../session/view-as.ts'
import { tableOf } from '../../../sim/core/members/holding.ts'
import type { Truth } from '../../../sim/core/members/truth.ts'
import { shardName, shardOf, workersFor } from '../../../sim/core/shards.ts'
import { ignoreSecondClick } from '../../../ui/controls/double-click.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { elementCentre } from '../../../views/menu-request.ts'
import { TablePanel } from '../../../views/node-tables/table-panel.tsx'
import { FoldContent } from '../../../views/panel/fold-content.tsx'
import { MemberList } from '../../../views/panel/member-list.tsx'
import { PairDetails } from '../../../views/panel/pair-details.tsx'
import { useOpenMenu } from '../../../views/use-open-menu.ts'
import { toggleFollow } from '../commands.ts'
import { faultChoicesFor, faultContextOf } from '../faults/fault-choices.ts'
import { defaultFaultDraft, injectFault } from '../faults/fault-draft.ts'
import { CallButton, OnlyMyCalls } from './call-button.tsx'
import './node-panel.css'
import '../../../views/panel/panel-head.css'

type SelectedProps = RunProps & { readonly node: number }

/** A node's state and buttons. Their height is the same whether it is up or down. */
export function NodeControls({ run: handle, node }: SelectedProps) {
  const run = useLive(handle)
  const t = useMessages()
  const { hasTrace, hasMemberLists, hasStamps } = capabilitiesOf(run)
  const up = run.frame.up[node] === 1
  const section = useRef<HTMLElement>(null)
  // Scroll to the top for each node, unless a failure's story is being read.
  useEffect(() => {
    section.current?.closest('.panel:not(:has(.script-failure[data-shown]))')?.scrollTo({ top: 0 })
  }, [])
  return (
    <section className="node-panel" ref={section}>
      <div className="panel-head">
        <h2 translate="no">{nodeName(node)}</h2>
        <p className={up ? 'truth' : 'truth down'} data-hold>
          {isSeedNode(run, node, t) && `${t.picture.seedNode} · `}
          {describeNodeState(run, node, t)}
        </p>
        <RoundButton
          icon="close"
          label={t.node.close}
          onClick={() => run.viewState.dispatch({ type: 'select', node: null })}
        />
      </div>
      <NodeActions run={run} node={node} />
      {hasMemberLists && (
        <div className="view-actions">
          {hasStamps && <FollowNext run={run} node={node} />}
          {hasTrace && <ObserverButton run={run} node={node} />}
        </div>
      )}
    </section>
  )
}

/** What a node holds. */
export function NodeData({ run: handle, node }: SelectedProps) {
  const run = useLive(handle)
  const t = useMessages()
  const { pair } = useStore(run.viewState)
  const { frame, protocol } = run
  const health = frame.up[node] === 1 && presenterFor(protocol).describeHealth?.({ run, frame, t }, node)
  return (
    <section className="node-data" data-hold>
      {capabilitiesOf(run).hasTrace && pair?.observer === node && <PairDetails run={run} pair={pair} />}
      <NodeList run={run} node={node} />
      {health && <p className="note figure">{health}</p>}
    </section>
  )
}

/** A presentation's buttons, which act on the selected node, or else on the focus member. */
export function PresenterActions({ run: handle }: RunProps) {
  const run = useLive(handle)
  const t = useMessages()
  const node = targetNode(run)
  const { hasTrace, hasMemberLists, hasStamps } = capabilitiesOf(run)
  return (
    <div className="presenter-actions">
      <hgroup>
        <h2 translate="no">{nodeName(node)}</h2>
        {isSeedNode(run, node, t) && <p title={t.picture.seedNode}>{t.node.seed}</p>}
      </hgroup>
      <NodeActions run={run} node={node}>
        {hasStamps && <FollowNext run={run} node={node} isBrief />}
        {hasMemberLists && hasTrace && <ObserverButton run={run} node={node} />}
      </NodeActions>
    </div>
  )
}

interface NodeListProps extends NodeProps {
  readonly isUnseen?: boolean
}

/** What a node holds, under a heading: its member list, or its table. A node that is down holds nothing. */
export function NodeList({ run, node, isUnseen = false }: NodeListProps) {
  const t = useMessages()
  if (run.frame.up[node] !== 1) return null
  if (tableOf(run.protocol)) return <TablePanel run={run} node={node} />
  return (
    <FoldContent run={run} isOpen={!isUnseen}>
      <h3 aria-level={2}>
        <Names>{memberListsOf(run, t).title(node)}</Names>
      </h3>
      <MemberList run={run} observer={node} isUnseen={isUnseen} />
    </FoldContent>
  )
}

/** The most common faults get a button. The rest are in the menu. */
const OFFERED: Readonly<Record<Truth, readonly string[]>> = {
  up: ['kill', 'freeze'],
  frozen: ['thaw', 'kill'],
  down: ['restart'],
}

/** The fault buttons for a node. */
function NodeActions({ run, node, children }: NodeProps & { readonly children?: ReactNode }) {
  const t = useMessages()
  const point = useOpenMenu()
  const moment = faultContextOf(run)
  const truth = moment.truths[node] ?? 'down'
  // The text around an embedded page may refer to Skew clock.
  const hasSkew = useViewState(run, isEmbedded) && truth === 'up'
  const offered = hasSkew ? [...OFFERED.up, 'offset'] : OFFERED[truth]
  const choices = faultChoicesFor({ kind: 'node', node }, moment).filter(({ fault }) =>
    offered.includes(fault.kind),
  )
  return (
    // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
    <div
      className="actions"
      data-name={nodeName(node)}
      role="group"
      aria-label={t.node.actions(node)}
      onClickCapture={ignoreSecondClick}
    >
      {choices.map((choice) => {
        const { kind } = choice.fault
        const name = lookUpLabel(t.faults, kind)
        return (
          <button
            key={kind}
            type="button"
            className={kind}
            aria-label={t.faultOn(t.faultMessages[kind]?.brief ?? name, node)}
            title={t.faultMessages[kind]?.does}
            onClick={() => void injectFault(run, choice, defaultFaultDraft(choice, moment))}
          >
            {t.faultMessages[kind]?.brief ?? name}
          </button>
        )
      })}
      <CallButton run={run} node={node} />
      {children}
      <RoundButton
        icon="more"
        label={t.acting.menu.moreFor(node)}
        title={t.node.more}
        aria-haspopup="dialog"
        onClick={({ currentTarget }) =>
          point({ target: { kind: 'node', node }, ...elementCentre(currentTarget) })
        }
      />
      <OnlyMyCalls run={run} />
    </div>
  )
}

/** Follows the node's next update from the moment it is created. */
function FollowNext({ run, node, isBrief }: NodeProps & { readonly isBrief?: boolean }) {
  const t = useMessages()
  const followed = useViewState(run, (viewState) => viewState.followed?.member === node)
  // A rumour is always followed.
  if (spreadsRumour(run.protocol)) return null
  const label = followed ? t.followed.stop : t.followed.followNext(stampName(run.protocol, t))
  return (
    <button
      type="button"
      className={isBrief ? undefined : 'quiet'}
      aria-pressed={followed}
      disabled={run.frame.up[node] !== 1 && !followed}
      onClick={() => toggleFollow(run, node)}
    >
      <Icon name="follow" /> {isBrief ? t.transport.follow : label}
    </button>
  )
}

/** Shows only what this node can know. */
function ObserverButton({ run, node }: NodeProps) {
  const t = useMessages().observer
  return (
    <button
      type="button"
      disabled={run.frame.up[node] !== 1}
      title={t.seeTitle}
      onClick={() => viewAs(run, node)}
    >
      <Icon name="eye" />{' '}
      <span>
        <Names>{t.see(node)}</Names>
      </span>
    </button>
  )
}

/** Where a node runs, and whom it knew when it started. */
export function NodeDetails({ run: handle, node }: SelectedProps) {
  const run = useLive(handle)
  const t = useMessages()
  const seeds = usesSeeds(run, t) ? startingSeeds(run, node, run.frame.tick) : []
  return (
    <details className="node-details">
      <summary>{t.node.details}</summary>
      <p className="note figure">
        {t.node.address} <span translate="no">{nodeAddress(node)}</span>
      </p>
      {seeds.length > 0 && (
        <p className="note">
          <Names>{t.node.seeds(t.format.list(seeds.map(nodeName)))}</Names>
        </p>
      )}
      <WorkerNote run={run} node={node} />
    </details>
  )
}

/** Names the worker as the browser's developer tools do. */
function WorkerNote({ run, node }: NodeProps) {
  const { worker } = useMessages().node
  if (!capabilitiesOf(run).hasTrace) return <p className="note">{worker.large}</p>
  const { scenario } = run.schedule
  const workers = workersFor(scenario)
  const name = shardName(shardOf(node, scenario.nodes, workers), scenario.nodes, workers)
  return (
    <p className="note">
      <Names>{workers === scenario.nodes ? worker.own(name) : worker.shared(name)}</Names>{' '}
      {!scenario.code && worker.preview}
    </p>
  )
}
