import './guide-action.css'
import type { ReactNode } from 'react'
import { ignoreSecondClick } from '../../../ui/controls/double-click.ts'

interface Props {
  readonly children: ReactNode
  readonly disabled?: boolean
  press(): void
}

/** A button inside a prompt. */
export function GuideButton({ press, ...attributes }: Props) {
  return (
    <button
      {...attributes}
      type="button"
      className="prime guide-action"
      onClickCapture={ignoreSecondClick}
      onClick={press}
    />
  )
}
