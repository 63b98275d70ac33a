/** The content of a section that folds or is left to screen readers. While it is out of sight, it skips playback and catches up when that stops. */
import { memo, type ReactNode } from 'react'
import { useLiveValue } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { useVisible, VisibleContext } from '../../ui/painters.ts'

interface Props extends RunProps {
  readonly isOpen: boolean
  readonly children: ReactNode
}

export function FoldContent({ run, isOpen, children }: Props) {
  const isIdle = useLiveValue(run, ({ player }) => player.isAnimating && !isOpen)
  return (
    <div data-hold>
      <Content isIdle={isIdle}>{children}</Content>
    </div>
  )
}

const Content = memo(
  function Content({ isIdle, children }: { readonly isIdle: boolean; readonly children: ReactNode }) {
    return <VisibleContext value={useVisible() && !isIdle}>{children}</VisibleContext>
  },
  (previous, next) => previous.isIdle && next.isIdle,
)
