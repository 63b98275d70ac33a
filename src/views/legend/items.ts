/** What the legend explains: only what is on screen. The page and exported pictures share it. */
import { UNKNOWN } from '../../core/belief.ts'
import { LEFT, NOT_YET } from '../../core/event.ts'
import { detectsFailures } from '../../core/protocol.ts'
import type { Messages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import { beliefsShown, nameOf } from '../beliefs-shown.ts'
import { graphShown, type Shown } from '../graph/shown.ts'
import { listsOf } from '../lists/rows.ts'
import { legendOf } from '../registry.ts'
import { isLettered } from './lettered.ts'
import { MUTED_DOWN, mutedMessage } from './muted.ts'
import { beliefSign, envelopeSign, hopsSign, SIGNS, type Sign, STATE_SIGNS } from './signs.ts'
import { statesShown } from './states-shown.ts'

export interface LegendItem {
  readonly name: string
  readonly sign: Sign
  readonly text: string
  /** Whether it can be hidden, under its name. What is hidden stays in the legend, so that it can be shown again. */
  readonly hides?: true
}

export function legendItems(run: Run, words: Messages): LegendItem[] {
  const signs = legendOf(run.looks.get())
  if (signs === null) return []
  const states = statesShown(run)
    .filter((state) => signs === 'all' || state !== 'cut')
    .map((state) => ({ name: `state ${state}`, sign: STATE_SIGNS[state], text: words.legend.states[state] }))
  const ofNodes = [...beliefItems(run, words), ...states]
  const shown = signs === 'all' ? graphShown(run).get() : null
  return shown ? [...listItems(run, words, shown), ...ofNodes, ...messageItems(run, words, shown)] : ofNodes
}

function listItems(run: Run, words: Messages, { level, focus }: Shown): LegendItem[] {
  const { legend, views } = words
  const { observer, followed } = run.looks.get()
  const lists = listsOf(run, words)
  const hasLists = level !== 'ring' && run.frame.tick > 0
  const items: (LegendItem | false)[] = [
    { name: 'body', sign: SIGNS.body, text: observer === null ? legend.body : views.observer.body(observer) },
    observer === null
      ? { name: 'ring', sign: SIGNS.ring, text: legend.ring }
      : { name: 'truth', sign: SIGNS.truth, text: views.observer.sign },
    hasLists &&
      lists.drains && {
        name: 'bar',
        sign: SIGNS.bar,
        text: run.protocol.bySilence ? legend.timeLeft : legend.headroom,
      },
    level !== 'table' &&
      detectsFailures(run.protocol) && { name: 'focus', sign: SIGNS.focus, text: legend.focus(focus) },
    hasLists && { name: 'changed', sign: SIGNS.changed, text: legend.changed },
    followed !== null && { name: 'hops', sign: hopsSign(legend.hopsSign), text: legend.hops },
  ]
  return items.filter((item) => item !== false)
}

function beliefItems(run: Run, words: Messages): LegendItem[] {
  const { frame, protocol, looks } = run
  const { nodes, up, reason, beliefs } = frame
  const { muted } = looks.get()
  const lists = listsOf(run, words)
  const isHeld = (belief: number): boolean =>
    beliefs.some(
      (held, pair) => held === belief && pair % (nodes + 1) !== 0 && up[Math.floor(pair / nodes)] === 1,
    )
  const items = beliefsShown(protocol)
    .filter((belief) => isHeld(belief) || muted.includes(nameOf(belief)))
    .map((belief): LegendItem => {
      const item = { name: nameOf(belief), sign: beliefSign(belief), text: lists.stateText(belief) }
      return belief === UNKNOWN ? item : { ...item, hides: true }
    })
  const isKilled = up.some((isUp, node) => isUp !== 1 && reason[node] !== LEFT && reason[node] !== NOT_YET)
  if (isKilled || muted.includes(MUTED_DOWN))
    items.push({ name: MUTED_DOWN, sign: SIGNS.killed, text: words.ends.killed, hides: true })
  return items
}

function messageItems(run: Run, words: Messages, shown: Shown): LegendItem[] {
  const { protocol, plan, looks } = run
  const { legend } = words
  const lettered = isLettered(protocol, plan.scenario.params)
  const items = protocol.messageKinds.flatMap((kind, index): LegendItem[] => {
    const name = mutedMessage(kind.name)
    if (!shown.kinds.has(index) && !looks.get().muted.includes(name)) return []
    const sign = shown.hasCards ? SIGNS.card : envelopeSign(kind, lettered)
    return [{ name, sign, text: kindName(words.messageKinds, kind), hides: true }]
  })
  const isBars = shown.level === 'strip' && !shown.hasMerge && listsOf(run, words).drains
  if (shown.hasCards)
    items.push({ name: 'new', sign: isBars ? SIGNS.newBar : SIGNS.newRow, text: legend.isNew })
  if (shown.hasStreams) items.push({ name: 'stream', sign: SIGNS.stream, text: legend.stream })
  if (shown.hasLosses) items.push({ name: 'state lost', sign: STATE_SIGNS.lost, text: legend.states.lost })
  return items
}
