/** Hands the side panel's prompt to the live region. With a region of its own, it would be read once for each part that changes. */
import { useEffect } from 'react'
import { NO_PROMPT, usePage } from '../page.ts'

export function useSpokenPrompt(text: string, action: string, isNarration = false): void {
  const page = usePage()
  useEffect(() => {
    page.prompt.set({ text, action, isNarration })
    return () => page.prompt.set(NO_PROMPT)
  }, [page, text, action, isNarration])
}
