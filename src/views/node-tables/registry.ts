/** Looks up the presenter of a run's node tables. */
import type { Messages } from '../../locales/index.ts'
import type { Run } from '../../session/session.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { presenterFor } from '../presenters/registry.ts'
import type { TablePresenter } from './presenter.ts'

/** Null if the protocol has member lists. */
export function presenterOf(run: Run, t: Messages, frame: Frame = run.frame): TablePresenter | null {
  return presenterFor(run.protocol).table?.({ run, frame, t }) ?? null
}
