/** A row of radio buttons. */
import './form.css'
import { type AriaAttributes, useId } from 'react'
import type { OneOfProps } from './select.tsx'

export function Choices<T extends string>({
  options,
  value,
  labelOf,
  change,
  className = '',
  ...aria
}: OneOfProps<T> & AriaAttributes & { readonly className?: string }) {
  const name = useId()
  return (
    <div {...aria} className={`choices ${className}`.trim()} role="radiogroup">
      {options.map((option) => (
        <label key={option}>
          <input
            type="radio"
            name={name}
            value={option}
            checked={option === value}
            onChange={() => change(option)}
          />
          <span>{labelOf(option)}</span>
        </label>
      ))}
    </div>
  )
}
