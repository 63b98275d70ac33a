import './stage-head.css'
import { showBeside, showView } from '../../run/look-commands.ts'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { later } from '../../ui/later.tsx'
import { RoundButton } from '../../ui/round-button.tsx'
import { NARROW, useMedia, WIDE } from '../../ui/use-media.ts'
import { useWords } from '../../ui/words.ts'
import { besideOf, viewOf } from '../../views/registry.ts'
import { useLooks } from '../../views/use-run.ts'
import { toggleBeside, togglePresenting } from '../commands.ts'
import { OtherBranches, RunTools } from '../header/run-tools.tsx'
import { ViewTabs } from './view-tabs.tsx'

const ObserverBanner = later(
  async () => (await import('../../views/panel/observer-banner.tsx')).ObserverBanner,
)
const FollowCaption = later(async () => (await import('../../views/follow/follow-caption.tsx')).FollowCaption)

interface Props {
  readonly run: Run
  openBreaking(): void
}

/** The row above the views: their tabs, the run's tools, and the caption of the followed update. */
export function StageHead({ run, openBreaking }: Props) {
  const { views } = useWords()
  const view = useLooks(run, (looks) => viewOf(looks.view).name)
  const beside = useLooks(run, (looks) => besideOf(looks)?.name ?? null)
  const observer = useLooks(run, (looks) => looks.observer)
  const followed = useLooks(run, (looks) => looks.followed)
  const caption = useLooks(run, (looks) => looks.caption)
  const present = useLooks(run, (looks) => looks.present)
  const wide = useMedia(WIDE)
  const narrow = useMedia(NARROW)
  // On a phone the tools are in the header, unless a link hides it.
  const hasTools = useLooks(run, ({ hide }) => hide.includes('header')) || !narrow
  const two = wide && beside !== null
  return (
    <div className={two ? 'stage-head two' : 'stage-head'}>
      {caption !== null && <p className="caption">{caption}</p>}
      {present && (
        <RoundButton
          icon="leave"
          label={views.endPresenting}
          className="end-presenting"
          onClick={() => togglePresenting(run)}
        />
      )}
      <div className="head-first">
        <ViewTabs place="first" view={view} choose={(name) => showView(run.looks, name)}>
          {wide && (
            <button
              type="button"
              className="quiet"
              aria-pressed={two}
              title={views.besideTitle}
              onClick={() => toggleBeside(run)}
            >
              <Icon name="columns" /> {views.beside}
            </button>
          )}
        </ViewTabs>
        {/* In split view, the branches go next to the first row of tabs and the other tools next to the second. */}
        {two && <OtherBranches run={run} />}
        {hasTools && !two && <RunTools run={run} openBreaking={openBreaking} branches />}
      </div>
      {two && (
        <div className="head-second">
          <ViewTabs place="second" view={beside} choose={(name) => showBeside(run.looks, name)} />
          <RunTools run={run} openBreaking={openBreaking} branches={false} />
        </div>
      )}
      {observer !== null && <ObserverBanner run={run} observer={observer} />}
      {followed && <FollowCaption run={run} followed={followed} />}
    </div>
  )
}
