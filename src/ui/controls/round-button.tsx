/** The shared icon button. */
import type { ComponentProps } from 'react'
import { Icon, type IconName } from '../icon.tsx'

interface Props extends Omit<ComponentProps<'button'>, 'type' | 'aria-label' | 'children'> {
  readonly icon: IconName
  /** The accessible name, and the tooltip unless there is a `title`. */
  readonly label: string
}

/** A round, icon-only button. */
export function RoundButton({ icon, label, title = label, className = '', ...rest }: Props) {
  return (
    <button
      {...rest}
      type="button"
      className={`quiet round ${className}`.trim()}
      aria-label={label}
      title={title}
    >
      <Icon name={icon} />
    </button>
  )
}
