/** The page's header: title, the run's controls, navigation, Share and the page menu. */

import { type ReactNode, useEffect, useId } from 'react'
import { LANGUAGE_NAMES, LANGUAGE_TAGS, LANGUAGES } from '../../locales/language.ts'
import { useShown } from '../../model/use-run.ts'
import { retryDownloads } from '../../session/downloads.ts'
import type { SessionHandle, SessionProps } from '../../session/session.ts'
import { ignoreSecondClick } from '../../ui/controls/double-click.ts'
import { RoundButton } from '../../ui/controls/round-button.tsx'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { Icon } from '../../ui/icon.tsx'
import { PHONE } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { closeMenu, Menu } from '../../ui/overlays/menu.tsx'
import { lazy } from '../../views/lazy.tsx'
import { usePage } from '../page.ts'
import { togglePresenting } from '../playground/commands.ts'
import { ControlBar } from '../playground/controls/control-bar.tsx'
import { RepeatOffer } from '../playground/controls/repeat-offer.tsx'
import { startOver } from '../playground/start-over.ts'
import { THEMES } from '../preferences.ts'
import { PAGES, waitForLessonToClose } from '../route.ts'
import { RouteLink } from '../route-link.tsx'
import '../../ui/controls/kbd.css'
import './header.css'

const ReplayHeader = lazy(
  async () => (await import('../../features/logs/page/replay/replay-bars.tsx')).ReplayHeader,
)

/** The header of every page. Only the playground has the controls of the run. */
export function Header({ run }: SessionProps) {
  const page = usePage()
  const t = useMessages()
  const isCompact = useMedia(PHONE)
  const { replay, simulation } = useShown(run)
  const isPlayground = useStore(page.route, ({ page }) => page === 'playground')
  const isLesson = useStore(page.route, ({ lesson }) => lesson !== null)
  // A phone's header has room for all the links, or for the settings and one link.
  const hasLinks = !isCompact || !isPlayground || isLesson
  // Beside a lesson or an experiment, Start over would seem to restart that, so only the menu has it.
  const showsStartOver = isPlayground && !isLesson && !isCompact
  return (
    <header className={isPlayground ? 'run-header' : undefined}>
      <h1 translate="no">{t.title}</h1>
      {isPlayground && replay && <ReplayHeader run={run} replay={replay} />}
      {isPlayground && simulation && <ControlBar run={simulation} folds={!hasLinks} />}
      <span className="gap" />
      {showsStartOver && <StartOver />}
      {hasLinks ? (
        <Navigation />
      ) : (
        <RouteLink className="to-lessons" to={{ page: 'lessons' }}>
          {t.pages.lessons}
        </RouteLink>
      )}
      <button
        type="button"
        className="share"
        title={isPlayground && !isLesson ? t.header.shareTitle : undefined}
        onClick={() => page.open({ kind: 'share', content: isPlayground ? 'run' : 'page' })}
      >
        <Icon name="share" />
        <span className="word">{t.header.share}</span>
      </button>
      <PageMenu>
        <StartOver />
        {isPlayground && (
          <button type="button" className="bare present-button" onClick={() => present(run)}>
            {t.header.present}
            <kbd translate="no">P</kbd>
          </button>
        )}
        {!hasLinks && <Navigation />}
      </PageMenu>
      <div className="offer-place" role="status">
        {isPlayground && simulation && <RepeatOffer run={simulation} place="header" />}
      </div>
    </header>
  )
}

function StartOver() {
  const page = usePage()
  const { header } = useMessages()
  const press = async (): Promise<void> => {
    closeMenu()
    const wasInLesson = page.route.get().lesson !== null
    // This also closes the playlist editor, which takes the guide's place.
    page.route.navigate({})
    // Undo should return to the user's run, not to the lesson's.
    if (wasInLesson) await waitForLessonToClose()
    startOver(page)
  }
  return (
    <button
      type="button"
      className="quiet start-over"
      title={header.startOverTitle}
      onClickCapture={ignoreSecondClick}
      onClick={() => void press()}
    >
      <Icon name="reset" />
      <span>{header.startOver}</span>
    </button>
  )
}

/** The links to the three pages. A lesson runs in the playground but belongs to Lessons. */
function Navigation() {
  const { pages, header } = useMessages()
  const current = useStore(usePage().route, ({ page, lesson }) => (lesson === null ? page : 'lessons'))
  return (
    <nav className="navigation" aria-label={header.pages}>
      {PAGES.map((page) =>
        // The other pages have pages below them, from which their link leads back.
        page === 'playground' && page === current ? (
          <span key={page} aria-current="page">
            {pages[page]}
          </span>
        ) : (
          <RouteLink key={page} to={{ page }} aria-current={page === current ? 'page' : undefined}>
            {pages[page]}
          </RouteLink>
        ),
      )}
    </nav>
  )
}

/** The menu for language, theme and help. */
function PageMenu({ children }: { readonly children: ReactNode }) {
  const page = usePage()
  const { language, header } = useMessages()
  const { theme } = useStore(page.preferences)
  const id = useId()
  useEffect(() => page.route.watch(() => document.getElementById(id)?.hidePopover()), [page, id])
  return (
    <>
      <RoundButton icon="more" label={header.menu} className="page-menu-button" popoverTarget={id} />
      <Menu id={id} placement="bottom-end" className="page-menu">
        {children}
        {/* biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields. */}
        <div className="languages" role="group" aria-label={header.language}>
          {LANGUAGES.map((each) => (
            <button
              key={each}
              type="button"
              className="quiet"
              translate="no"
              lang={LANGUAGE_TAGS[each]}
              aria-pressed={each === language}
              popoverTarget={id}
              onClick={() => {
                // The reader's choice overrides the language that a link asked for.
                page.run.viewState.set({ language: null })
                page.preferences.set({ language: each })
                // It may be the same choice as before, whose messages did not arrive.
                if (each !== language) retryDownloads()
              }}
            >
              {LANGUAGE_NAMES[each]}
            </button>
          ))}
        </div>
        <div className="themes" role="radiogroup" aria-label={header.theme}>
          {THEMES.map((each) => (
            <label key={each}>
              <input
                type="radio"
                name={id}
                value={each}
                checked={each === theme}
                onChange={() => page.preferences.set({ theme: each })}
              />
              {header.themes[each]}
            </label>
          ))}
        </div>
        {/* A dialog closes the menu as it opens, so a toggle would open the menu again. */}
        <button
          type="button"
          className="bare logs-button"
          popoverTarget={id}
          popoverTargetAction="hide"
          onClick={() => page.open({ kind: 'logs' })}
        >
          {header.logs}
        </button>
        <button
          type="button"
          className="bare help-button"
          popoverTarget={id}
          popoverTargetAction="hide"
          onClick={() => page.open({ kind: 'help' })}
        >
          {header.help}
        </button>
      </Menu>
    </>
  )
}

/** The button is about to be hidden. The focus would go to the nearest one, Start over, which a clicker's Enter could press. */
function present(run: SessionHandle): void {
  togglePresenting(run)
  document.querySelector('main')?.focus({ preventScroll: true })
}
