import type { MouseEvent } from 'react'
import { asCsv, asJson, sweepRows } from '../../lab/sweep/table.ts'
import { useMessages } from '../../ui/words.ts'
import { CopyLine } from '../share/copy-line.tsx'
import { download } from '../share/download.ts'
import { chartToSvg } from './chart-picture.ts'
import type { MeasurementProgress } from './measurement.ts'
import { planUrl } from './plan-link.ts'

/** Downloads the results as CSV, JSON or SVG, each of which includes the plan, or the plan alone. */
export function ResultDownloads({ progress }: { readonly progress: MeasurementProgress }) {
  const { measure, recording } = useMessages()
  const { plan, found, text } = progress
  const savePicture = ({ currentTarget }: MouseEvent): void => {
    const results = currentTarget.closest('.measure-results')
    const picture = results && chartToSvg(results, text)
    if (picture) download('measured.svg', [picture], 'image/svg+xml')
  }
  return (
    <>
      <div className="measure-files">
        <button
          type="button"
          onClick={() => download('measured.csv', [asCsv(sweepRows(plan, found), text)], 'text/csv')}
        >
          {measure.csv}
        </button>
        <button
          type="button"
          onClick={() =>
            download('measured.json', [asJson(sweepRows(plan, found), text)], 'application/json')
          }
        >
          {measure.results}
        </button>
        <button type="button" onClick={savePicture}>
          {measure.picture}
        </button>
        <button type="button" onClick={() => download('plan.json', [text], 'application/json')}>
          {measure.json}
        </button>
      </div>
      <p className="hint">{measure.planHint}</p>
      <CopyLine label={measure.link} text={planUrl(text)} copy={recording.share.copy} />
    </>
  )
}
