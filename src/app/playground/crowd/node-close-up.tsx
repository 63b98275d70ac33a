/** The close-up of one node in a large cluster. */

import { nodeName } from '../../../locales/node-name.ts'
import { type CrowdState, crowd, type RoundSample } from '../../../session/crowd/crowd.ts'
import { BELIEFS } from '../../../sim/core/belief.ts'
import { useMessages } from '../../../ui/messages.ts'
import { RoundButton } from '../../../ui/round-button.tsx'
import { closeUpScene } from './close-up-scene.ts'
import { contactsOf } from './counts.ts'
import { NodeInput } from './node-input.tsx'
import { SmallPicture } from './small-picture.tsx'

interface Props {
  readonly state: CrowdState
  readonly now: RoundSample
}

/**
 * A close-up of one node in the style of the graph: whom it sent to, whom it received from, and its member
 * list.
 */
export function NodeCloseUp({ state, now }: Props) {
  const { crowd: words, beliefs, format } = useMessages()
  const { close, scenario } = state
  const { called, missed, callers } = contactsOf(now, close ?? -1)
  const listed = (nodes: readonly number[]): string =>
    nodes.length === 0 ? words.nobody : format.list([...new Set(nodes)].map(nodeName))
  const list = now.close === close ? now.list : null
  const entries = BELIEFS.flatMap((belief, index) => {
    const count = list?.reduce((sum, each) => sum + (each === index ? 1 : 0), 0) ?? 0
    return count > 0 ? [`${format.number(count)} ${beliefs[belief]}`] : []
  })
  const spoke = `${words.called(listed(called))} ${words.callers(listed(callers))}`
  return (
    <div className="crowd-lens" data-open={close !== null}>
      <div className="crowd-tools">
        <NodeInput label={words.close} nodes={scenario.nodes} value={close} choose={crowd.selectNode} />
        {close === null && <span className="hint">{words.closeHint}</span>}
        {close !== null && (
          // The button stays after a press, so that it keeps the focus.
          <button
            type="button"
            aria-disabled={close === state.member}
            onClick={() => close === state.member || crowd.setFocus(close)}
          >
            {words.beliefsOf(close)}
          </button>
        )}
        {close !== null && (
          <RoundButton icon="close" label={words.leaveClose} onClick={() => crowd.selectNode(null)} />
        )}
      </div>
      {close !== null && now.up[close] === 1 && (
        <>
          {list && (
            <SmallPicture
              className="crowd-graph"
              label={spoke}
              scene={(size, textScale) => closeUpScene(now, close, size, textScale)}
            />
          )}
          <p>
            {now.calls.length > 0 && spoke} {missed.length > 0 && words.missed(listed(missed))}{' '}
            {list ? words.list(format.list(entries)) : state.shown < state.samples.length - 1 && words.noList}
          </p>
        </>
      )}
    </div>
  )
}
