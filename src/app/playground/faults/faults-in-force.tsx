/** The faults in force, beside the button that causes them. */
import '../../../ui/menu.css'
import './faults-in-force.css'
import { type MouseEvent, useId } from 'react'
import { useChanges } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { labelWidth } from '../../../ui/draw/text-width.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { useWidth } from '../../../ui/use-width.ts'
import { type FaultInForce, faultsInForce } from './in-force.ts'

/** A chip's padding and gaps. */
const CHIP_PX = 48

function widthOf(faults: readonly FaultInForce[]): number {
  return faults.reduce((sum, { text, remedy }) => sum + labelWidth(text + remedy) + CHIP_PX, 0)
}

/** Shows a chip for each fault or, if they do not fit, a button that lists them. */
export function FaultsInForce({ run }: RunProps) {
  useChanges(run)
  const t = useMessages()
  const id = useId()
  const [ref, width] = useWidth<HTMLDivElement>()
  const { label, count } = t.acting.inForce
  const faults = faultsInForce(run, t)
  const shortened = faults.map((fault) => ({ ...fault, text: fault.brief ?? fault.text }))
  const inRow = [faults, shortened].find((chips) => widthOf(chips) <= width)
  const end = (fault: FaultInForce, { currentTarget }: MouseEvent): void => {
    // The button is about to disappear, and would take the focus with it.
    currentTarget.closest('main')?.focus({ preventScroll: true })
    void fault.end()
  }
  const chips = (inRow ?? faults).map((fault, at) => (
    <li key={fault.key}>
      <span id={`${id}-${at}`}>
        <Names>{fault.text}</Names>
      </span>
      <button type="button" aria-describedby={`${id}-${at}`} onClick={(event) => end(fault, event)}>
        {fault.remedy}
      </button>
    </li>
  ))
  return (
    <div className="faults-in-force" ref={ref}>
      {!inRow ? (
        <>
          <button type="button" popoverTarget={id}>
            {count(faults.length)}
          </button>
          <ul id={id} popover="auto" className="menu" aria-label={label}>
            {chips}
          </ul>
        </>
      ) : (
        faults.length > 0 && <ul aria-label={label}>{chips}</ul>
      )}
    </div>
  )
}
