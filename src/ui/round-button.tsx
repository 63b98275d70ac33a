/** The shared icon button. */
import type { ComponentProps } from 'react'
import { Icon, type IconName } from './icon.tsx'

interface Props extends Omit<ComponentProps<'button'>, 'type' | 'aria-label' | 'title' | 'children'> {
  readonly icon: IconName
  /** The tooltip and accessible name. */
  readonly label: string
}

/** A round, icon-only button. */
export function RoundButton({ icon, label, className = '', ...rest }: Props) {
  return (
    <button
      {...rest}
      type="button"
      className={`quiet round ${className}`.trim()}
      aria-label={label}
      title={label}
    >
      <Icon name={icon} />
    </button>
  )
}
