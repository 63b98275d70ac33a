import { type ReactNode, useId, useState } from 'react'
import type { RoundSample } from '../../run/crowd/crowd.ts'
import { useMessages } from '../../ui/words.ts'
import { CrowdMatrix } from './matrix/crowd-matrix.tsx'
import { displayModeOf } from './telling.ts'

interface CurveOrMatrixProps {
  readonly protocol: string
  readonly now: RoundSample
  /** The curve. */
  readonly children: ReactNode
}

const PARTS = ['curve', 'blocks'] as const

/** Switches between the curve and the belief matrix. A rumour has no beliefs, so it gets only the curve. */
export function CurveOrMatrix({ protocol, now, children }: CurveOrMatrixProps) {
  const { crowd: words } = useMessages()
  const id = useId()
  const [part, setPart] = useState<(typeof PARTS)[number]>('curve')
  if (displayModeOf(protocol) === 'rumour') return children
  const names = { curve: words.besideCurve, blocks: words.besideBlocks }
  return (
    <>
      <div className="choices" role="radiogroup" aria-label={words.beside}>
        {PARTS.map((each) => (
          <label key={each}>
            <input type="radio" name={id} checked={part === each} onChange={() => setPart(each)} />
            <span>{names[each]}</span>
          </label>
        ))}
      </div>
      {part === 'curve' ? children : <CrowdMatrix protocol={protocol} now={now} />}
    </>
  )
}
