/** The row above the views that says whose knowledge they show, with the buttons of View as. */
import './view-as.css'
import type { ReactNode } from 'react'
import { useCapabilities } from '../../../model/capabilities.ts'
import { useViewState } from '../../../model/use-run.ts'
import { peek, type RunProps } from '../../../session/session.ts'
import { showTruth, viewAs } from '../../../session/view-as.ts'
import { ignoreSecondClick } from '../../../ui/controls/double-click.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { breakInSecret } from './secret-fault.ts'

interface Props extends RunProps {
  readonly observer: number
  /** The stage's other tools, if they share this row. */
  readonly children?: ReactNode
}

export function ViewAsBar({ run, observer, children }: Props) {
  const { observer: t, views } = useMessages()
  const { hasTrace, hasMemberLists } = useCapabilities(run)
  const isHidden = useViewState(run, ({ hideTruth }) => hideTruth)
  const isPossible = hasTrace && hasMemberLists
  const heading = isPossible
    ? t.heading(observer, !isHidden)
    : (hasMemberLists ? views.needsTrace : views.needsMembers)(t.see(observer))
  return (
    <section className="view-as-bar" aria-label={t.see(observer)} data-over-stage>
      {children}
      <p>
        <Icon name="eye" /> <Names>{heading}</Names>
      </p>
      <div className="view-as-buttons" onClickCapture={ignoreSecondClick}>
        {isPossible && (
          <>
            <button
              type="button"
              className="secret-button"
              title={t.secret.title}
              onClick={() => void breakInSecret(peek(run), observer)}
            >
              <Icon name="bolt" /> {t.secret.label}
            </button>
            {/* Both labels are laid out, so that the button keeps its width. */}
            <button type="button" className="reveal-button" onClick={() => showTruth(run, isHidden)}>
              <span aria-hidden={!isHidden}>{t.reveal}</span>
              <span aria-hidden={isHidden}>{t.hide}</span>
            </button>
          </>
        )}
        <button type="button" className="quiet" onClick={() => viewAs(run, null)}>
          {t.stop}
        </button>
      </div>
    </section>
  )
}
