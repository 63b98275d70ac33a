/** The labelled inputs of the Experiments page. */
import { type ReactNode, useId } from 'react'
import type { NumberSpec } from '../../../sim/core/input/number-text.ts'
import { type OneOfProps, Select } from '../../../ui/controls/select.tsx'
import { NumberField } from '../../../views/fields/number-field.tsx'

interface LabelProps {
  readonly label: string
}

export function Labelled({ label, children }: LabelProps & { children(id: string): ReactNode }) {
  const id = useId()
  return (
    <div>
      <label htmlFor={id}>{label}</label>
      {children(id)}
    </div>
  )
}

export function LabelledSelect<T extends string | number>({ label, ...select }: LabelProps & OneOfProps<T>) {
  return <Labelled label={label}>{(id) => <Select id={id} {...select} />}</Labelled>
}

interface NumberProps extends LabelProps {
  readonly spec: NumberSpec
  readonly keptAs: string
  readonly value: number
  change(value: number): void
}

export function LabelledNumber({ label, ...field }: NumberProps) {
  return <Labelled label={label}>{(id) => <NumberField id={id} {...field} />}</Labelled>
}
