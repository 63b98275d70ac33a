/** The dialog for large clusters ("crowds" in the code and in links), and its keyboard shortcuts. */
import { useEffect, useState } from 'react'
import { crowd, hasStopped, shownSampleOf } from '../../../session/crowd/crowd.ts'
import type { Run } from '../../../session/session.ts'
import { shardName } from '../../../sim/core/shards.ts'
import { useMessages } from '../../../ui/messages.ts'
import { suspendPainting } from '../../../ui/painters.ts'
import { NARROW, useMedia } from '../../../ui/use-media.ts'
import { useStore } from '../../../ui/use-store.ts'
import {
  addKeyListener,
  isFreeAfterClick,
  isHandledByFocus,
  type KeyRules,
} from '../../keyboard/key-listener.ts'
import { CrowdForm } from './crowd-form.tsx'
import { crowdInUrl, HeavyLink, isHeavyLink, openCrowd } from './crowd-link.tsx'
import { CrowdStage } from './crowd-stage.tsx'
import { CrowdUndo } from './crowd-transport.tsx'
import { scaleUp, startScaledUp } from './scale-up.ts'
import { crowdSizesFor, defaultCrowdSize, estimateMegabytes, isBroadcast } from './sizes.ts'
import './crowd-panel.css'

interface Props {
  readonly run: Run
}

/** Runs thousands of nodes and shows what they all believe about one member. */
export function CrowdPanel({ run }: Props) {
  const words = useMessages()
  const isPhone = useMedia(NARROW)
  const state = useStore(crowd, ({ state }) => state)
  const now = state && shownSampleOf(state)
  const isStarting = state !== null && !hasStopped(state) && now === null
  const [linked] = useState(crowdInUrl)
  const wanted = (linked?.ok && linked.value.view.scenario) || { nodes: 0, protocol: '', params: {} }
  // Computed once. Otherwise resizing the window would reopen the link and discard the user's changes.
  const [maxNodes] = useState(crowdSizesFor(wanted, isPhone).at(-1) ?? 0)
  const isTooLarge = wanted.nodes > maxNodes
  const [isHeavy] = useState(() => linked?.ok === true && isHeavyLink(linked.value))
  useEffect(() => {
    if (linked?.ok && !isTooLarge && !isHeavy) openCrowd(linked.value)
  }, [linked, isTooLarge, isHeavy])
  // Start a cluster at once, so that the dialog does not open empty.
  useEffect(() => {
    const { scenario } = run.store.get()
    const nodes = defaultCrowdSize(scenario, isPhone)
    if (linked === null && nodes !== null && crowd.get().state === null)
      startScaledUp(scaleUp(scenario, nodes))
  }, [linked, run, isPhone])
  useEffect(suspendPainting, [])
  useCrowdKeys()
  // Pause on close, to leave the CPU to the page's own cluster.
  useEffect(() => () => crowd.pause(), [])
  const errorText = (): string | null => {
    if (state?.lost) {
      const { shard, shards } = state.lost
      const { nodes } = state.scenario
      return shards === 1
        ? words.crowd.failed(nodes)
        : words.crowd.shardFailed(shard + 1, shards, shardName(shard, nodes, shards))
    }
    if (state && state.fits !== null) return words.crowd.tooLarge(state.fits)
    if (state !== null || linked === null) return null
    if (!linked.ok) return words.problems[linked.problem.code](linked.problem.values)
    if (!isTooLarge) return null
    if (isBroadcast(wanted)) return words.crowd.noBroadcast
    return maxNodes === 0 ? words.crowd.tooMuch : words.crowd.atMost(maxNodes)
  }
  const error = errorText()
  return (
    <div className="crowd">
      <CrowdForm run={run} present={state?.scenario ?? null} wanted={state?.shards ?? 1} />
      {error !== null && (
        <p className="refused" role="alert" data-thrown={state?.lost?.thrown}>
          {error}
        </p>
      )}
      {linked?.ok && isHeavy && !isTooLarge && <HeavyLink shared={linked.value} />}
      {state && now === null && hasStopped(state) && <CrowdUndo state={state} />}
      {isStarting && (
        <div className="crowd-stage">
          <p className="crowd-field crowd-starting" role="status">
            {words.crowd.starting(estimateMegabytes(state.scenario.nodes, state.scenario, state.shards))}
          </p>
        </div>
      )}
      {now && state && <CrowdStage state={state} now={now} />}
    </div>
  )
}

const back = (): void => crowd.show((crowd.get().state?.shown ?? 0) - 1)
const togglePlay = (): void => (crowd.get().state?.playing ? crowd.pause() : crowd.play())
const forward = (): void => {
  crowd.pause()
  crowd.step()
}

const COMMANDS: ReadonlyMap<string, () => void> = new Map([
  [' ', togglePlay],
  ['.', togglePlay],
  ['ArrowRight', forward],
  ['ArrowLeft', back],
  ['PageDown', forward],
  ['PageUp', back],
])

/** A nested dialog takes all keys. */
const isUppermost = (): boolean => document.querySelector('dialog[open] dialog[open]') === null

const RULES: KeyRules = {
  takesFirst: (event, key, clicked) => isUppermost() && clicked && isFreeAfterClick(event, key),
  takesUnhandled: (event, key) => isUppermost() && !isHandledByFocus(event, key),
  commandOf({ ctrlKey, metaKey, shiftKey, repeat }, key) {
    const chord = key === 'z' ? (shiftKey ? crowd.redo : crowd.undo) : undefined
    const command = ctrlKey || metaKey ? chord : COMMANDS.get(key)
    if (command === undefined) return null
    // A held key would request rounds faster than thousands of nodes can run them.
    return repeat && command !== back ? () => undefined : command
  },
}

/**
 * Redirects the playback keys, including a presenter's clicker, to the large cluster while its dialog is
 * open.
 */
function useCrowdKeys(): void {
  useEffect(() => addKeyListener(RULES), [])
}
