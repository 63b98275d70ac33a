import '../../ui/menu.css'
import './page-menu.css'
import { useId } from 'react'
import { LANGUAGE_NAMES, LANGUAGE_TAGS, LANGUAGES } from '../../locales/language.ts'
import type { Run } from '../../run/run.ts'
import { RoundButton } from '../../ui/round-button.tsx'
import { useMessages } from '../../ui/words.ts'
import { THEMES } from '../preferences.ts'
import { usePreferences } from '../use-preferences.ts'

interface Props {
  readonly run: Run
  openHelp(): void
}

/** The menu for language, theme and help. */
export function PageMenu({ run, openHelp }: Props) {
  const { language, header } = useMessages()
  const [{ theme }, prefer] = usePreferences()
  const id = useId()
  return (
    <>
      <RoundButton icon="more" label={header.menu} className="page-menu-button" popoverTarget={id} />
      <div id={id} popover="auto" className="menu page-menu">
        {/* biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields. */}
        <div className="languages" role="group" aria-label={header.language}>
          {LANGUAGES.map((each) => (
            <button
              key={each}
              type="button"
              className="quiet"
              lang={LANGUAGE_TAGS[each]}
              aria-pressed={each === language}
              popoverTarget={id}
              onClick={() => {
                // The reader's choice overrides the language that a link asked for.
                run.viewState.set({ language: null })
                prefer({ language: each })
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
                onChange={() => prefer({ theme: each })}
              />
              {header.themes[each]}
            </label>
          ))}
        </div>
        <button type="button" className="bare help-button" popoverTarget={id} onClick={openHelp}>
          {header.help}
        </button>
      </div>
    </>
  )
}
