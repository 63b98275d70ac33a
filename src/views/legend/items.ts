/**
 * Lists the legend's items, the most important first. They depend on the run and the view but never on the cursor,
 * so the legend stands still while the picture moves. The page and exported pictures share the list.
 */

import type { OpeningMessages } from '../../locales/index.ts'
import { kindName } from '../../locales/label.ts'
import type { Run } from '../../session/session.ts'
import { UNKNOWN } from '../../sim/core/belief.ts'
import { detectsFailures, kindsInUse } from '../../sim/core/protocol.ts'
import { beliefName, beliefsShown } from '../beliefs.ts'
import { capabilitiesOf } from '../cluster/capabilities.ts'
import { followedIn } from '../cluster/samples/spread.ts'
import { type Arrow, arrowsOf, PLAIN_ARROW } from '../graph/arrows.ts'
import { VERDICT_INKS } from '../graph/layers/body.ts'
import { readMemberLists } from '../lists/rows.ts'
import { presenterFor } from '../presenters/registry.ts'
import { legendOf, supportedViews } from '../registry.ts'
import {
  arrowSymbol,
  beliefSymbol,
  circle,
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
  const isDial = !capabilitiesOf(run).hasAllPairs || run.viewState.get().arrange === 'age'
  let items: Items = [
    ...beliefItems(run, t, beliefSymbol),
    killed,
    ...stateItems(t, ['frozen', 'left', 'absent']),
  ]
  if (signs === 'all')
    items = [
      ...(isDial ? dialItems(run, t) : linkItems(run, t)),
      ...messageItems(run, t),
      killed,
      ...detailItems(run, t, isDial),
      ...stateItems(t, ['lost', 'frozen', 'cut', 'slow', 'clock', 'left', 'absent']),
      { name: 'wall', sign: LEGEND_SYMBOLS.wall, text: t.picture.legend.wall },
    ]
  return items.filter((item) => item !== false && item !== undefined)
}

function isFollowing(run: Run): boolean {
  return capabilitiesOf(run).hasStamps && followedIn(run) !== null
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
  const { drains, rule } = readMemberLists(run, t)
  const hasLinks = !isMesh || !isFollowing(run)
  return [
    detects && observer === null && { name: 'ring', sign: LEGEND_SYMBOLS.ring, text: t.legend.ring },
    detects &&
      observer !== null && { name: 'body', sign: LEGEND_SYMBOLS.body, text: t.views.observer.body(observer) },
    isFollowing(run) && { name: 'told', sign: LEGEND_SYMBOLS.told, text: legend.told },
    hasLinks && {
      name: 'link',
      sign: LEGEND_SYMBOLS.link,
      text: meaning ?? (detects && isMesh ? legend.link : legend.neighbours),
    },
    hasLinks && detects && { name: 'weak', sign: LEGEND_SYMBOLS.weakLink, text: legend.weakLink },
    !isFollowing(run) &&
      drains && {
        name: 'bar',
        sign: LEGEND_SYMBOLS.bar,
        text: rule === null ? t.legend.headroom : t.legend.timeLeft,
      },
    isFollowing(run) && !isMesh && { name: 'hops', sign: hopsSymbol(t.legend.hopsSign), text: t.legend.hops },
  ]
}

/** On the dial, a node's colour is its belief about the focus member. */
function dialItems(run: Run, t: OpeningMessages): Items {
  if (!detectsFailures(run.protocol) || isFollowing(run)) return []
  const dot = (belief: number): LegendSymbol => {
    const ink = VERDICT_INKS[belief] ?? 'follow'
    return belief === UNKNOWN ? circle(4, null, 'removed', 1) : circle(5, ink, ink, 1)
  }
  return beliefItems(run, t, dot)
}

function beliefItems(run: Run, t: OpeningMessages, symbolOf: (belief: number) => LegendSymbol): Items {
  const { stateText } = readMemberLists(run, t)
  return beliefsShown(run.protocol).map((belief) => {
    const item = { name: beliefName(belief), sign: symbolOf(belief), text: stateText(belief) }
    return belief === UNKNOWN ? item : { ...item, hides: true }
  })
}

function messageItems(run: Run, t: OpeningMessages): Items {
  const { protocol, schedule } = run
  const { legend } = t.picture
  const news = { name: 'news', sign: arrowSymbol(PLAIN_ARROW, 'follow'), text: legend.news }
  if (!capabilitiesOf(run).hasTrace)
    return [
      isFollowing(run) && news,
      { name: 'message', sign: arrowSymbol(PLAIN_ARROW, 'ink'), text: legend.message },
    ]
  const { params } = schedule.scenario
  const arrows = arrowsOf(protocol, params)
  const kinds = kindsInUse(protocol, params).map((kind): LegendItem => {
    const sign = arrowSymbol(arrows[protocol.messageKinds.indexOf(kind)] as Arrow, 'ink')
    return { name: mutedMessage(kind.name), sign, text: kindName(t.messageKinds, kind), hides: true }
  })
  const streams = protocol.streams?.(params) === true
  return [
    capabilitiesOf(run).hasStamps && news,
    ...kinds,
    streams && { name: 'stream', sign: LEGEND_SYMBOLS.stream, text: t.legend.stream },
  ]
}

/** The signs in the lists, and in the rings. */
function detailItems(run: Run, t: OpeningMessages, isDial: boolean): Items {
  const { table } = readMemberLists(run, t)
  if (isDial || isFollowing(run)) return []
  const symbol = table?.symbol
  return [
    ...beliefItems(run, t, beliefSymbol),
    symbol && {
      name: 'symbol',
      sign: drawn((pen) => pen.text(symbol.sign, 0, 0, { size: 15, anchor: 'middle' })),
      text: symbol.text,
    },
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
