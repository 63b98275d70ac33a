import '../../ui/menu.css'
import './theme-menu.css'
import { useId } from 'react'
import { RoundButton } from '../../ui/round-button.tsx'
import { useWords } from '../../ui/words.ts'
import { THEMES } from '../preferences.ts'
import { usePreferences } from '../use-preferences.ts'

/** The colours of the page, behind one button. */
export function ThemeMenu() {
  const { header } = useWords()
  const [{ theme }, prefer] = usePreferences()
  const id = useId()
  return (
    <>
      <RoundButton icon="theme" label={header.theme} popoverTarget={id} />
      <div id={id} popover="auto" className="menu" role="radiogroup" aria-label={header.theme}>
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
    </>
  )
}
