/** The form that starts a large cluster. */
import { type FormEvent, useState } from 'react'
import { actionLabel, choiceLabel, parameterLabel, protocolName } from '../../../locales/label.ts'
import { firstUnshardableAction, MAX_SHARDS, shardsFor } from '../../../session/crowd/shards.ts'
import type { Run } from '../../../session/session.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { useMessages } from '../../../ui/messages.ts'
import { NARROW, useMedia } from '../../../ui/use-media.ts'
import { useRun } from '../../../views/use-run.ts'
import {
  canStartConverged,
  defaultShards,
  gossipModesOf,
  hasShortTimeout,
  scaleUp,
  startScaledUp,
  withGossipMode,
  withProtocol,
} from './scale-up.ts'
import { CROWD_PROTOCOLS, crowdSizesFor, defaultCrowdSize, estimateMegabytes, isBroadcast } from './sizes.ts'
import { safeTimeoutRounds, timeoutRoundsOf } from './timeouts.ts'

interface Props {
  readonly run: Run
  /** The running large cluster, which a new one would replace; null if there is none. */
  readonly present: Scenario | null
  /** The number of workers requested for it. */
  readonly wanted: number
}

const SHARDS = Array.from({ length: MAX_SHARDS }, (_, fewer) => fewer + 1)

/** The form that starts a large cluster: protocol, size, timeout and workers, with a memory estimate. */
export function CrowdForm({ run, present, wanted }: Props) {
  const words = useMessages()
  const onPage = useRun(run, (state) => state.scenario)
  const [protocol, setProtocol] = useState<string | null>(null)
  const [exchange, setExchange] = useState<string | null>(null)
  const base = withProtocol(protocol ?? present?.protocol ?? onPage.protocol, onPage, run.registry)
  const running = present?.protocol === base.protocol ? String(present.params.exchange) : null
  const scenario = withGossipMode(exchange ?? running, base)
  const exchanges = gossipModesOf(base)
  const speaks = base === onPage ? words.crowd.speaks : words.crowd.speaksAsUsual
  const isPhone = useMedia(NARROW)
  const sizes = crowdSizesFor(scenario, isPhone)
  const canRun = sizes.length > 0
  const [selectedNodes, setNodes] = useState<number | null>(null)
  const [raisesTimeout, setRaisesTimeout] = useState(true)
  const [selectedShards, setShards] = useState<number | null>(null)
  const shards =
    selectedShards ?? (present?.protocol === scenario.protocol ? wanted : defaultShards(scenario))
  const obstacle = present && wanted > 1 ? firstUnshardableAction(present) : null
  const sizeIn = (size: number | null) => sizes.find((one) => one === size)
  const nodes =
    sizeIn(selectedNodes) ??
    sizeIn(present?.nodes ?? null) ??
    defaultCrowdSize(scenario, isPhone) ??
    scenario.nodes
  const scaled = scaleUp(scenario, nodes)
  const nameOf = (one: Scenario): string => protocolName(words.protocolNames, one.protocol)
  const begin = (event: FormEvent): void => {
    event.preventDefault()
    startScaledUp(scaled, raisesTimeout, shards)
  }
  return (
    <form className="crowd-form" onSubmit={begin}>
      <p className="hint">
        {present && <b>{words.crowd.running(present.nodes, nameOf(present))}</b>}{' '}
        {present &&
          (obstacle
            ? words.crowd.gathered(actionLabel(words.faultWords, obstacle, present.params))
            : words.crowd.hosted(present.nodes, shardsFor(present, wanted)))}{' '}
        {words.crowd.lead} {canRun && speaks(nameOf(scenario))}{' '}
        {canRun && canStartConverged(scenario) && words.crowd.acquainted}
      </p>
      <label>
        {words.crowd.protocol}{' '}
        <select
          name="protocol"
          value={scenario.protocol}
          onChange={({ target }) => setProtocol(target.value)}
        >
          {[...new Set([...CROWD_PROTOCOLS, onPage.protocol])].map((name) => (
            <option key={name} value={name}>
              {protocolName(words.protocolNames, name)}
            </option>
          ))}
        </select>
      </label>
      {canRun && (
        <label>
          {words.crowd.nodes}{' '}
          <select name="nodes" value={nodes} onChange={({ target }) => setNodes(Number(target.value))}>
            {sizes.map((size) => (
              <option key={size} value={size}>
                {words.crowd.size(size, estimateMegabytes(size, scenario, shards))}
              </option>
            ))}
          </select>
        </label>
      )}
      {canRun && exchanges.length > 0 && (
        <label>
          {parameterLabel(words.parameters, 'exchange')}{' '}
          <select
            name="exchange"
            value={String(scenario.params.exchange)}
            onChange={({ target }) => setExchange(target.value)}
          >
            {exchanges.map((each) => (
              <option key={each} value={each}>
                {choiceLabel(words.choices, 'exchange', each)}
              </option>
            ))}
          </select>
        </label>
      )}
      {canRun && (
        <label>
          {words.crowd.workers}{' '}
          <select name="shards" value={shards} onChange={({ target }) => setShards(Number(target.value))}>
            {SHARDS.map((count) => (
              <option key={count}>{count}</option>
            ))}
          </select>
        </label>
      )}
      {canRun && hasShortTimeout(scaled) && (
        <label>
          {words.crowd.timeoutRounds}{' '}
          <select
            value={String(raisesTimeout)}
            onChange={({ target }) => setRaisesTimeout(target.value === 'true')}
          >
            <option value="true">{words.crowd.ample(safeTimeoutRounds(scaled))}</option>
            <option value="false">{words.crowd.short(timeoutRoundsOf(scaled) ?? 0)}</option>
          </select>
        </label>
      )}
      <button type="submit" disabled={!canRun} className={present === null ? 'prime' : ''}>
        {present === null ? words.crowd.start : words.crowd.again}
      </button>
      {!canRun && (
        <p className="hint">{isBroadcast(scenario) ? words.crowd.noBroadcast : words.crowd.tooMuch}</p>
      )}
    </form>
  )
}
