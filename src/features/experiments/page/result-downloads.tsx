/** Downloads an experiment's results as CSV, JSON or a standalone SVG chart. */

import { spreadsheetCsv } from '../../../analysis/csv.ts'
import { usePage } from '../../../app/page.ts'
import { download } from '../../../app/playground/share/download.ts'
import { SharePart } from '../../../app/playground/share/share-link.tsx'
import { compact } from '../../../model/figures/figure.ts'
import { showControls } from '../../../sim/core/input/control-characters.ts'
import { wrapText } from '../../../ui/draw/pen.ts'
import { withTypeface } from '../../../ui/draw/typeface.ts'
import { useMessages } from '../../../ui/messages.ts'
import { measureIn } from '../messages/measure.ts'
import { asCsv, asJson, editionOf, sweepRows } from '../sweep/table.ts'
import { type MeasurementProgress, runsOf } from './measurement.ts'
import { suitedResults } from './suited-results.ts'

/** Downloads the results as CSV, JSON or SVG, each of which includes the plan, or the plan alone. */
export function ResultDownloads({ progress }: { readonly progress: MeasurementProgress }) {
  const t = useMessages()
  const { share, downloads } = t.recording
  const { plan, text, state, done } = progress
  const { run } = usePage()
  const found = suitedResults(progress, run.registry)
  const savePicture = (): void => {
    const results = document.querySelector('.measure-results')
    const status = state === 'done' ? null : measureIn(t).done(done, runsOf(plan))
    const picture = results && chartToSvg(results, text, status)
    if (picture) download('measured.svg', [picture], 'image/svg+xml')
  }
  return (
    <SharePart heading={share.file} isOpenAtFirst>
      <p className="hint">{downloads.planHint}</p>
      <fieldset className="row" disabled={state === 'running'}>
        <button
          type="button"
          onClick={() =>
            download('measured.csv', [asCsv(sweepRows(plan, found), text, spreadsheetCsv)], 'text/csv')
          }
        >
          {downloads.csv}
        </button>
        <button
          type="button"
          onClick={() =>
            download(
              'measured.json',
              [asJson(sweepRows(plan, found), text, editionOf(found))],
              'application/json',
            )
          }
        >
          {downloads.results}
        </button>
        <button type="button" disabled={found.length === 0} onClick={savePicture}>
          {downloads.picture}
        </button>
        <button type="button" onClick={() => download('plan.json', [text], 'application/json')}>
          {downloads.json}
        </button>
      </fieldset>
    </SharePart>
  )
}

const SVG = 'http://www.w3.org/2000/svg'
const HEADING_PX = 32
const LINE_PX = 22

/** Style properties that come from the page's CSS and must be inlined. */
const STYLE_PROPERTIES = [
  'fill',
  'fill-opacity',
  'opacity',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'paint-order',
  'font-size',
  'font-weight',
  'text-anchor',
]

/** Serialises the results' chart as an SVG document; null if there is no chart. `status` says that runs are missing. */
function chartToSvg(results: Element, plan: string, status: string | null): string | null {
  const chart = results.querySelector<SVGSVGElement>('svg.chart')
  if (chart === null) return null
  const style = getComputedStyle(results)
  const width = chart.width.baseVal.value
  // A race's bars above the chart have headings and a note of their own.
  const note = compact([results.querySelector(':scope > .note')?.textContent, status]).join(' · ')
  const conditions = wrapText(note, 13, width - 24)
  const top = HEADING_PX + conditions.length * LINE_PX
  const below = top + chart.height.baseVal.value
  const lines = [...results.querySelectorAll('.chart-legend li')]
  const height = below + (lines.length + 1) * LINE_PX
  const picture = element('svg', {
    viewBox: `0 0 ${width} ${height}`,
    'font-family': style.fontFamily,
    fill: style.getPropertyValue('--ink').trim(),
  })
  const heading = results.querySelector(':scope > h3')?.textContent ?? ''
  picture.append(
    element('title', {}, heading),
    element('desc', {}, note),
    element('metadata', {}, plan),
    element('rect', { width: '100%', height: '100%', fill: style.getPropertyValue('--paper').trim() }),
    element('text', { x: '12', y: '22', 'font-size': '16', 'font-weight': '650' }, heading),
    ...conditions.map((line, at) =>
      element('text', { x: '12', y: `${HEADING_PX + (at + 0.5) * LINE_PX}`, 'font-size': '13' }, line),
    ),
    copyWithStyles(chart, 0, top),
  )
  lines.forEach((line, at) => {
    const y = below + (at + 0.8) * LINE_PX
    const marker = line.querySelector('svg')
    if (marker) picture.append(copyWithStyles(marker, 12, y - 13))
    picture.append(
      element('text', { x: marker ? '54' : '12', y: `${y}`, 'font-size': '13' }, line.textContent),
    )
  })
  // A name may hold characters that XML forbids, and the serialiser lets them through.
  return withTypeface(new XMLSerializer().serializeToString(picture)).replace(
    /[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu,
    '\ufffd',
  )
}

function element(name: string, attributes: Readonly<Record<string, string>>, text = ''): SVGElement {
  const made = document.createElementNS(SVG, name)
  for (const [attribute, value] of Object.entries(attributes)) made.setAttribute(attribute, value)
  made.textContent = showControls(text)
  return made
}

/** Copies an SVG's content, with its styles inlined, to an offset. */
function copyWithStyles(picture: SVGSVGElement, x: number, y: number): SVGElement {
  const group = element('g', { transform: `translate(${x} ${y})` })
  const copy = picture.cloneNode(true) as SVGSVGElement
  const copies = copy.querySelectorAll('*')
  picture.querySelectorAll('*').forEach((original, at) => {
    const style = getComputedStyle(original)
    // Some programs do not understand units.
    for (const property of STYLE_PROPERTIES)
      copies[at]?.setAttribute(property, style.getPropertyValue(property).replaceAll('px', ''))
    for (const name of ['class', 'style']) copies[at]?.removeAttribute(name)
  })
  group.append(...copy.children)
  return group
}
