/** Hands the side panel's prompt to the live region. With a region of its own, it would be read once for each part that changes. */
import { useEffect } from 'react'
import { useMessages } from '../../ui/messages.ts'
import { NO_PROMPT, usePage } from '../page.ts'

export function useSpokenPrompt(text: string, request: string, isNarration = false): void {
  const page = usePage()
  const { guide } = useMessages()
  const action = request && `${request} ${guide.key}`
  useEffect(() => {
    page.prompt.set({ ...NO_PROMPT, text, action, isNarration })
    return () => page.prompt.set(NO_PROMPT)
  }, [page, text, action, isNarration])
}
