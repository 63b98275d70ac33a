import type { MouseEvent } from 'react'
import { asCsv, asJson, rowsOf } from '../../lab/sweep/table.ts'
import { useWords } from '../../ui/words.ts'
import { CopyLine } from '../share/copy-line.tsx'
import { download } from '../share/download.ts'
import { chartPicture } from './chart-picture.ts'
import type { MeasurementProgress } from './measurement.ts'
import { planAddress } from './plan-link.ts'

/** Downloads the results as CSV, JSON or SVG, each of which includes the plan, or the plan alone. */
export function MeasureFiles({ progress }: { readonly progress: MeasurementProgress }) {
  const { measure, recording } = useWords()
  const { plan, found, text } = progress
  const savePicture = ({ currentTarget }: MouseEvent): void => {
    const results = currentTarget.closest('.measure-results')
    const picture = results && chartPicture(results, text)
    if (picture) download('measured.svg', [picture], 'image/svg+xml')
  }
  return (
    <>
      <div className="measure-files">
        <button
          type="button"
          onClick={() => download('measured.csv', [asCsv(rowsOf(plan, found), text)], 'text/csv')}
        >
          {measure.csv}
        </button>
        <button
          type="button"
          onClick={() => download('measured.json', [asJson(rowsOf(plan, found), text)], 'application/json')}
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
      <CopyLine label={measure.link} text={planAddress(text)} copy={recording.share.copy} />
    </>
  )
}
