import { LANGUAGE_NAMES } from '../../locales/language.ts'
import { useMessages } from '../../ui/words.ts'

/** The options that a link can carry in addition to the run. */
export interface ShareLinkOptions {
  readonly caption: string
  /** Whether the link opens at the start instead of the current moment. */
  readonly fromStart: boolean
  /** Whether the link forces this page's language over the reader's preference. */
  readonly inLanguage: boolean
  readonly present: boolean
}

export const DEFAULT_LINK_OPTIONS: ShareLinkOptions = {
  caption: '',
  fromStart: false,
  inLanguage: false,
  present: false,
}

interface ShareOptionsProps {
  readonly wish: ShareLinkOptions
  change(wish: ShareLinkOptions): void
}

/** The inputs for a link's options. */
export function ShareOptions({ wish, change }: ShareOptionsProps) {
  const { language, recording } = useMessages()
  const { options } = recording.share
  const box = (name: 'fromStart' | 'inLanguage' | 'present', label: string) => (
    <label>
      <input
        type="checkbox"
        checked={wish[name]}
        onChange={(event) => change({ ...wish, [name]: event.target.checked })}
      />{' '}
      {label}
    </label>
  )
  return (
    <div className="link-options">
      <label className="caption-field">
        {options.caption}{' '}
        <input
          type="text"
          maxLength={200}
          value={wish.caption}
          onChange={(event) => change({ ...wish, caption: event.target.value })}
        />
      </label>
      {box('fromStart', options.fromStart)}
      {box('inLanguage', options.inLanguage(LANGUAGE_NAMES[language]))}
      {box('present', options.present)}
    </div>
  )
}
