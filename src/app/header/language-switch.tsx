import './language-switch.css'
import { LANGUAGE_NAMES, LANGUAGE_TAGS, LANGUAGES } from '../../locales/language.ts'
import type { Run } from '../../run/run.ts'
import { useWords } from '../../ui/words.ts'
import { usePreferences } from '../use-preferences.ts'

interface Props {
  readonly run: Run
}

/** The languages, each under its own name. */
export function LanguageSwitch({ run }: Props) {
  const { language, header } = useWords()
  const [, prefer] = usePreferences()
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for a form, and these buttons make none.
    <div className="languages" role="group" aria-label={header.language}>
      {LANGUAGES.map((each) => (
        <button
          key={each}
          type="button"
          className="quiet"
          lang={LANGUAGE_TAGS[each]}
          aria-pressed={each === language}
          onClick={() => {
            // Who chooses wants no longer what a link asked for.
            run.looks.set({ language: null })
            prefer({ language: each })
          }}
        >
          {LANGUAGE_NAMES[each]}
        </button>
      ))}
    </div>
  )
}
