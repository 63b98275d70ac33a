/** Lists the legend's items, the most important first. The page and exported pictures share the list. */

import type { OpeningMessages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import type { Run } from '../../session/session.ts'
import { UNKNOWN } from '../../sim/core/belief.ts'
import { detectsFailures, kindsInUse } from '../../sim/core/protocol.ts'
import { beliefName, beliefsShown } from '../beliefs.ts'
import { capabilitiesOf } from '../cluster/capabilities.ts'
import { type Arrow, arrowsOf, PLAIN_ARROW } from '../graph/arrows.ts'
import { marksOf } from '../graph/marks.ts'
import { readMemberLists } from '../lists/rows.ts'
import { presenterFor } from '../presenters/registry.ts'
import { legendOf, supportedViews } from '../registry.ts'
import {
  arrowSymbol,
  beliefSymbol,
  drawn,
  hopsSymbol,
  LEGEND_SYMBOLS,
  type LegendSymbol,
  STATE_SYMBOLS,
} from './symbols.ts'
import { MUTED_DOWN, mutedMessage } from './visibility.ts'

export interface LegendItem {
  readonly name: string
  readonly sign: LegendSymbol
  readonly text: string
  /**
   * Whether it can be hidden, under its name. What is hidden stays in the legend, so that it can be shown
   * again.
   */
  readonly hides?: true
  /** Set if it is not on the screen, and is listed only so that it can be hidden or shown. */
  readonly isAbsent?: true
}

type Items = readonly (LegendItem | false | undefined)[]

export function legendItems(run: Run, t: OpeningMessages): LegendItem[] {
  const signs = legendOf(supportedViews(run))
  if (signs === null) return []
  const killed: LegendItem = {
    name: MUTED_DOWN,
    sign: LEGEND_SYMBOLS.killed,
    text: t.ends.killed,
    hides: true,
  }
  const items = (all: Items): LegendItem[] => all.filter((item) => item !== false && item !== undefined)
  if (signs !== 'all')
    return items([...beliefItems(run, t), killed, ...stateItems(t, ['frozen', 'left', 'absent'])])
  const all = items([
    { name: 'call', sign: LEGEND_SYMBOLS.call, text: t.picture.legend.call },
    ...linkItems(run, t),
    ...listItems(run, t),
    ...messageItems(run, t),
    killed,
    ...stateItems(t, ['lost', 'frozen', 'cut', 'slow', 'clock', 'left', 'absent']),
    { name: 'wall', sign: LEGEND_SYMBOLS.wall, text: t.picture.legend.wall },
    ...beliefItems(run, t),
  ])
  const { names } = marksOf(run).get()
  const absent = all.filter(({ name, hides }) => hides && !names?.has(name))
  return [
    ...all.filter(({ name }) => names?.has(name)),
    ...absent.map((item) => ({ ...item, isAbsent: true as const })),
  ]
}

function linkItems(run: Run, t: OpeningMessages): Items {
  const { legend } = t.picture
  const { observer } = run.viewState.get()
  const detects = detectsFailures(run.protocol)
  const { shape, isOverlay, meaning } = presenterFor(run.protocol).wiring({ run, frame: run.frame, t })
  if (isOverlay)
    return [
      { name: 'link', sign: LEGEND_SYMBOLS.arrow, text: t.overlay.link },
      { name: 'dead link', sign: LEGEND_SYMBOLS.deadLink, text: t.overlay.deadLink },
    ]
  const isMesh = shape === 'mesh'
  return [
    observer !== null && { name: 'body', sign: LEGEND_SYMBOLS.body, text: t.views.observer.body(observer) },
    { name: 'told', sign: LEGEND_SYMBOLS.told, text: legend.told },
    { name: 'snapped', sign: LEGEND_SYMBOLS.snappedLink, text: legend.snapped },
    { name: 'stretched', sign: LEGEND_SYMBOLS.stretchedLink, text: legend.stretched },
    { name: 'weak', sign: LEGEND_SYMBOLS.weakLink, text: legend.weakLink },
    {
      name: 'link',
      sign: LEGEND_SYMBOLS.link,
      text: meaning ?? (detects && isMesh ? legend.link : legend.neighbours),
    },
    observer === null && { name: 'ring', sign: LEGEND_SYMBOLS.ring, text: t.legend.ring },
    !isMesh && { name: 'hops', sign: hopsSymbol(t.legend.hopsSign), text: t.legend.hops },
  ]
}

function beliefItems(run: Run, t: OpeningMessages): Items {
  const { stateText } = readMemberLists(run, t)
  return beliefsShown(run.protocol).map((belief) => {
    const item = { name: beliefName(belief), sign: beliefSymbol(belief), text: stateText(belief) }
    return belief === UNKNOWN ? item : { ...item, hides: true }
  })
}

function messageItems(run: Run, t: OpeningMessages): Items {
  const { protocol, schedule } = run
  const { legend } = t.picture
  const news = { name: 'news', sign: arrowSymbol(PLAIN_ARROW, 'follow'), text: legend.news }
  if (!capabilitiesOf(run).hasTrace)
    return [news, { name: 'message', sign: arrowSymbol(PLAIN_ARROW, 'ink'), text: legend.message }]
  const { params } = schedule.scenario
  const arrows = arrowsOf(protocol, params)
  const kinds = kindsInUse(protocol, params).map((kind): LegendItem => {
    const sign = arrowSymbol(arrows[protocol.messageKinds.indexOf(kind)] as Arrow, 'ink')
    return { name: mutedMessage(kind.name), sign, text: kindName(t.messageKinds, kind), hides: true }
  })
  return [news, ...kinds, { name: 'stream', sign: LEGEND_SYMBOLS.stream, text: t.legend.stream }]
}

/** The signs in the lists. */
function listItems(run: Run, t: OpeningMessages): Items {
  const { table, drains, rule } = readMemberLists(run, t)
  const symbol = table?.symbol
  return [
    symbol && {
      name: 'symbol',
      sign: drawn((pen) => pen.text(symbol.sign, 0, 0, { size: 15, anchor: 'middle' })),
      text: symbol.text,
    },
    drains && {
      name: 'bar',
      sign: LEGEND_SYMBOLS.bar,
      text: rule === null ? t.legend.headroom : t.legend.timeLeft,
    },
    { name: 'struck', sign: LEGEND_SYMBOLS.refused, text: t.legend.refused },
    { name: 'changed', sign: LEGEND_SYMBOLS.changed, text: t.legend.changed },
    { name: 'new', sign: LEGEND_SYMBOLS.newRow, text: t.legend.isNew },
  ]
}

function stateItems(t: OpeningMessages, states: readonly (keyof typeof STATE_SYMBOLS)[]): Items {
  return states.map((state) => ({
    name: `state ${state}`,
    sign: STATE_SYMBOLS[state],
    text: t.legend.states[state],
  }))
}
