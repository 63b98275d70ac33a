/** The help dialog's content. */
import '../../ui/controls/kbd.css'
import './help-text.css'
import { version } from '../../../package.json'
import type { Messages } from '../../locales/index.ts'
import { useMessages } from '../../ui/messages.ts'
import { Explained } from '../../ui/overlays/explained.tsx'
import { PROMPT_KEY } from './prompt-key.ts'

type KeyMeaning = keyof Messages['help']['does']

/** Lists the shortcuts. Named keys such as Space come from the messages. */
function keysOf({ keyNames }: Messages['help']): readonly (readonly [readonly string[], KeyMeaning])[] {
  return [
    [[keyNames.space], 'play'],
    [['→', '←'], 'step'],
    [[keyNames.page], 'clicker'],
    [['[', ']'], 'message'],
    [['J', 'K', 'L'], 'recording'],
    [['N'], 'news'],
    [[keyNames.home, keyNames.end], 'ends'],
    [['R'], 'reset'],
    [['V', 'B'], 'views'],
    [['E'], 'observe'],
    [['I', 'O'], 'zoom'],
    [['+', '−'], 'speed'],
    [[PROMPT_KEY], 'prompt'],
    [[keyNames.enter], 'choose'],
    [['F'], 'follow'],
    [[keyNames.delete], 'strike'],
    [['X', keyNames.menu], 'breaking'],
    [[keyNames.escape], 'clear'],
    [[keyNames.undo], 'restore'],
    [[keyNames.redo], 'redo'],
    [['A'], 'addMoment'],
    [['P'], 'present'],
    [['?'], 'help'],
  ]
}

/** The help dialog: an introduction, the glossary, the keyboard shortcuts and the version. */
export function HelpText() {
  const { help, glossary } = useMessages()
  // The other terms belong to the course, whose glossary lists them all.
  const terms = Object.values(glossary).filter(({ finds }) => finds !== undefined)
  return (
    <div className="help">
      {help.text.map((paragraph) => (
        <p key={paragraph}>
          <Explained>{paragraph}</Explained>
        </p>
      ))}
      <h3>{help.glossary}</h3>
      <dl className="glossary">
        {terms.map(({ word, means }) => (
          <div key={word}>
            <dt>{word}</dt>
            <dd>{means}</dd>
          </div>
        ))}
      </dl>
      <h3>{help.keys}</h3>
      <dl className="keys">
        {keysOf(help).map(([keys, meaning]) => (
          <div key={meaning}>
            <dt>
              {keys.map((key) => (
                <kbd translate="no" key={key}>
                  {key}
                </kbd>
              ))}
            </dt>
            <dd>{help.does[meaning]}</dd>
          </div>
        ))}
      </dl>
      <p className="version">{help.version(version)}</p>
    </div>
  )
}
