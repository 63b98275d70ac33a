/** A drop-down list whose options keep their type. */

/** The props of a control that selects one of several options. */
export interface OneOfProps<T> {
  readonly options: readonly T[]
  readonly value: T
  labelOf(option: T): string
  change(option: T): void
}

interface Props<T> extends OneOfProps<T> {
  readonly id?: string
  readonly 'aria-label'?: string
}

export function Select<T extends string | number | boolean>({
  options,
  value,
  labelOf,
  change,
  ...attributes
}: Props<T>) {
  return (
    <select
      {...attributes}
      value={String(value)}
      onChange={({ target }) => change(options[target.selectedIndex] as T)}
    >
      {options.map((option) => (
        <option key={String(option)} value={String(option)}>
          {labelOf(option)}
        </option>
      ))}
    </select>
  )
}
