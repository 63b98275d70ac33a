import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { useSpokenPrompt } from '../../notices/spoken-prompt.ts'
import { GuideButton } from './guide-button.tsx'

/** A sentence that names a control or, with `press`, the label of the guide's own button. */
export interface GuideAction {
  readonly label: string
  readonly description?: string
  press?(): void
}

interface Props {
  readonly text: string
  readonly action: GuideAction
  readonly isNarration: boolean
}

/** Shows one of the guide's prompts with its action, and has both read aloud. */
export function GuidePrompt({ text, action: { label, description, press }, isNarration }: Props) {
  const { guide } = useMessages()
  useSpokenPrompt(text, press ? guide.press(label) : label, isNarration)
  return (
    <p>
      <Names>{text}</Names>{' '}
      <strong>
        {press ? (
          <GuideButton press={press} aria-description={description}>
            {label}
          </GuideButton>
        ) : (
          <Names>{label}</Names>
        )}
      </strong>
    </p>
  )
}
