/** The styles in which the graph can show links. A protocol's presenter selects one in its topology. */
import type { Messages } from '../../locales/index.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Topology } from '../../model/presenters/presenter.ts'
import type { Shape } from '../../ui/draw/shape.ts'
import type { LegendItems } from '../legend/item.ts'
import { LEGEND_SYMBOLS } from '../legend/symbols.ts'
import { highlightShapes, mutualLinks, mutualShapes } from './layers/links.ts'
import { drawnShare, overlayLinks, overlayShapes } from './layers/overlay.ts'
import { spreadShapes } from './layers/spread.ts'
import { createLinkLayout } from './layout/by-links.ts'
import { createOverlayLayout } from './layout/by-overlay.ts'
import type { Layout } from './layout/layout.ts'
import type { Link } from './layout/links.ts'
import type { SceneInput } from './scene-input.ts'

interface GraphStyle {
  createLayout(cluster: Cluster): Layout
  /** Returns the links that are drawn, including broken ones, which appear as stubs. */
  links(input: SceneInput): readonly Link[]
  shapes(input: SceneInput): Shape[]
  legend(source: LegendSource, t: Messages): LegendItems
  /** An extra sentence about the links for the key below the graph, or null. */
  note?(cluster: Cluster, t: Messages): string | null
}

interface LegendSource {
  readonly topology: Topology
  readonly detects: boolean
}

const mutual: GraphStyle = {
  createLayout: createLinkLayout,
  links: mutualLinks,
  shapes: mutualShapes,
  legend({ topology: { shape, meaning }, detects }, t) {
    const { legend } = t.picture
    const isMesh = shape === 'mesh'
    return [
      { name: 'snapped', sign: LEGEND_SYMBOLS.snappedLink, text: legend.snapped },
      { name: 'weak', sign: LEGEND_SYMBOLS.weakLink, text: legend.weakLink },
      {
        name: 'link',
        sign: LEGEND_SYMBOLS.link,
        text: meaning ?? (detects && isMesh ? legend.link : legend.neighbours),
      },
      { name: 'ring', sign: LEGEND_SYMBOLS.ring, text: t.legend.ring },
    ]
  },
}

const overlay: GraphStyle = {
  createLayout: createOverlayLayout,
  links: overlayLinks,
  shapes: overlayShapes,
  legend: (_, t) => [
    { name: 'link', sign: LEGEND_SYMBOLS.arrow, text: t.overlay.link },
    { name: 'dead link', sign: LEGEND_SYMBOLS.deadLink, text: t.overlay.deadLink },
  ],
  note: (cluster, t) => (drawnShare(cluster) < 1 ? t.overlay.sampled : null),
}

const STYLES = { mutual, overlay }

export function styleOf({ style = 'mutual' }: Topology): GraphStyle {
  return STYLES[style]
}

export function drawnLinks(input: SceneInput): readonly Link[] {
  return input.layoutName === 'links' ? styleOf(input.cluster.topology).links(input) : []
}

export function linkShapes(input: SceneInput): Shape[] {
  const links = input.layoutName === 'links' ? styleOf(input.cluster.topology).shapes(input) : []
  return [...links, ...spreadShapes(input), ...highlightShapes(input)].filter(
    (shape) => !('points' in shape) || shape.points.length > 0,
  )
}
