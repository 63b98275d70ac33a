/** Lists the legend's items, the most important first. The page and exported pictures share the list. */

import type { Messages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import { capabilitiesOf } from '../../model/capabilities.ts'
import { readMemberLists } from '../../model/lists/rows.ts'
import { MUTED_DOWN, mutedMessage } from '../../model/muted.ts'
import { presenterFor } from '../../model/presenters/registry.ts'
import { beliefsShown } from '../../model/simulated/beliefs.ts'
import { isOriginalSystem } from '../../session/original-system.ts'
import type { Run } from '../../session/session.ts'
import { topicOf } from '../../session/topic/topic.ts'
import {
  beliefName,
  DEAD,
  isFailed,
  isSuspectedOrFailed,
  LIVE,
  UNKNOWN,
} from '../../sim/core/members/belief.ts'
import { detectsFailures, kindsInUse } from '../../sim/core/protocol.ts'
import { type Arrow, arrowsOf, PLAIN_ARROW } from '../graph/arrows.ts'
import { UPDATE_INKS } from '../graph/layers/past-messages.ts'
import { marksOf } from '../graph/marks.ts'
import { styleOf } from '../graph/styles.ts'
import { type Mark, matrixLegendItems } from '../matrix/legend-items.ts'
import { legendOf, supportedViews } from '../registry.ts'
import type { LegendItem, LegendItems } from './item.ts'
import {
  arrowSymbol,
  cardSymbol,
  drawn,
  LEGEND_SYMBOLS,
  labelSymbol,
  ringSymbol,
  STATE_SYMBOLS,
  signSymbol,
  toldSymbol,
} from './symbols.ts'

export function legendItems(
  run: Run,
  t: Messages,
  signs = legendOf(supportedViews(run)),
  seenInMatrix?: Set<Mark>,
): LegendItem[] {
  if (signs === null) return []
  const killed: LegendItem = {
    name: MUTED_DOWN,
    sign: LEGEND_SYMBOLS.killed,
    text: t.legend.states.down,
    hides: true,
  }
  const items = (all: LegendItems): LegendItem[] => all.filter((item) => item !== false && item !== undefined)
  if (signs !== 'all') return items(matrixLegendItems(run, t, seenInMatrix))
  const all = items([
    { name: 'told now', sign: LEGEND_SYMBOLS.toldNow, text: t.picture.following.legend.toldNow },
    { name: 'told', sign: LEGEND_SYMBOLS.told, text: t.picture.following.legend.told },
    { name: 'reply', sign: LEGEND_SYMBOLS.reply, text: t.picture.following.legend.reply },
    { name: 'wasted', sign: LEGEND_SYMBOLS.wasted, text: t.picture.following.legend.wasted },
    { name: 'rounds', sign: LEGEND_SYMBOLS.rounds, text: t.picture.following.legend.rounds },
    ...newsItems(t),
    { name: 'call', sign: LEGEND_SYMBOLS.call, text: t.picture.legend.call },
    { name: 'useful call', sign: LEGEND_SYMBOLS.call, text: t.picture.legend.usefulCall },
    { name: 'focus call', sign: LEGEND_SYMBOLS.call, text: t.picture.legend.focusCall(topicOf(run).member) },
    { name: 'spare', sign: arrowSymbol(PLAIN_ARROW, 'line'), text: t.picture.legend.spare },
    { name: 'seed retry', sign: LEGEND_SYMBOLS.seedRetry, text: t.picture.legend.seedRetry },
    ...linkItems(run, t),
    ...listItems(run, t),
    ...messageItems(run, t),
    killed,
    ...stateItems(t, ['lost', 'frozen', 'cut', 'slow', 'clock', 'left', 'absent']),
    { name: 'wall', sign: LEGEND_SYMBOLS.wall, text: t.picture.wall },
    ...beliefItems(run, t),
    { name: 'explained', sign: LEGEND_SYMBOLS.charted, text: t.picture.legend.explained },
    { name: 'charted', sign: LEGEND_SYMBOLS.charted, text: t.picture.legend.charted },
  ])
  const { names } = marksOf(run).get()
  const { muted } = run.viewState.get()
  // An entry that is alive needs no explanation, but can be hidden.
  const isHideable = (name: string): boolean =>
    muted.includes(name) || (name === 'live' && !!names?.has('entry'))
  const inMenu = all.filter(({ name }) => isHideable(name) && !names?.has(name))
  return [
    ...all.filter(({ name }) => names?.has(name)),
    ...inMenu.map((item) => ({ ...item, isInMenu: true as const })),
  ]
}

function newsItems({ picture: { legend } }: Messages): LegendItems {
  const contents = Object.keys(UPDATE_INKS) as (keyof typeof UPDATE_INKS)[]
  return [
    ...contents.map((content) => ({
      name: `told ${content}`,
      sign: toldSymbol(UPDATE_INKS[content]),
      text: legend.told[content],
    })),
    { name: 'probe', sign: LEGEND_SYMBOLS.call, text: legend.probe },
    { name: 'numbers', sign: LEGEND_SYMBOLS.number, text: legend.numbers },
  ]
}

function linkItems(run: Run, t: Messages): LegendItems {
  const topology = presenterFor(run.protocol).topology({ run, frame: run.frame, t })
  return styleOf(topology).legend({ topology, detects: detectsFailures(run.protocol) }, t)
}

/** The beliefs, as rings, bubbles, cards or labels. A wrong belief's label is an item of its own. */
function beliefItems(run: Run, t: Messages): LegendItems {
  const { stateText } = readMemberLists(run, t)
  const { names } = marksOf(run).get()
  const hasRings = names?.has('ring')
  const plainSymbol = names?.has('cards') ? cardSymbol : labelSymbol
  const accusationSymbol = names?.has('signs') ? signSymbol : plainSymbol
  return beliefsShown(run.protocol).flatMap((belief) => {
    const [name, text] = [beliefName(belief), stateText(belief)]
    const symbolOf = isSuspectedOrFailed(belief) ? accusationSymbol : labelSymbol
    const isPlainBody = belief === LIVE && names?.has('bubbles')
    // A card or a bubble has one phrase for all the states of a list that are verdicts.
    const phrase =
      names?.has('cards') && isFailed(belief) && belief !== DEAD ? t.picture.legend.verdict(text) : text
    const item = hasRings
      ? { name, sign: ringSymbol(belief), text: t.picture.legend.onRing(text) }
      : { name, sign: isPlainBody ? LEGEND_SYMBOLS.body : symbolOf(belief), text: phrase }
    return [
      belief === UNKNOWN ? item : { ...item, hides: true },
      { name: `wrongly ${name}`, sign: labelSymbol(belief, true), text: t.verdicts.label(text) },
    ]
  })
}

function messageItems(run: Run, t: Messages): LegendItems {
  const { protocol, schedule } = run
  const { legend } = t.picture
  const news = { name: 'news', sign: arrowSymbol(PLAIN_ARROW, 'follow'), text: legend.news }
  if (!capabilitiesOf(run).hasTrace)
    return [news, { name: 'message', sign: arrowSymbol(PLAIN_ARROW, 'ink'), text: legend.message }]
  const inUse = kindsInUse(protocol, schedule.scenario.params)
  const arrows = arrowsOf(protocol.messageKinds, inUse)
  const kinds = inUse.map((kind): LegendItem => {
    const sign = arrowSymbol(arrows[protocol.messageKinds.indexOf(kind)] as Arrow, 'ink')
    const text = isOriginalSystem(schedule.scenario)
      ? t.steps.original.either
      : kindName(t.messageKinds, kind)
    return { name: mutedMessage(kind.name), sign, text, hides: true }
  })
  return [news, ...kinds, { name: 'stream', sign: LEGEND_SYMBOLS.stream, text: t.legend.stream }]
}

/** The signs in the lists. */
function listItems(run: Run, t: Messages): LegendItems {
  const { table, capacity } = readMemberLists(run, t)
  const symbol = table?.symbol
  return [
    symbol && {
      name: 'symbol',
      sign: drawn((pen) => pen.text(symbol.sign, 0, 0, { size: 15, anchor: 'middle' })),
      text: symbol.text,
    },
    { name: 'bar', sign: LEGEND_SYMBOLS.bar, text: t.legend.timeLeft },
    { name: 'arc', sign: LEGEND_SYMBOLS.arc, text: t.picture.legend.arc },
    { name: 'struck', sign: LEGEND_SYMBOLS.refused, text: t.legend.refused },
    { name: 'changed', sign: LEGEND_SYMBOLS.changed, text: t.legend.changed },
    { name: 'new', sign: LEGEND_SYMBOLS[capacity === null ? 'newRow' : 'lowerRow'], text: t.legend.isNew },
  ]
}

function stateItems(t: Messages, states: readonly (keyof typeof STATE_SYMBOLS)[]): LegendItems {
  return states.map((state) => ({
    name: `state ${state}`,
    sign: STATE_SYMBOLS[state],
    text: t.legend.states[state],
  }))
}
