/** Hands the side panel's prompt to the live region. With a region of its own, it would be read once for each part that changes. */
import { useEffect } from 'react'
import { createStore } from '../../session/store.ts'

export interface Prompt {
  readonly text: string
  /** What to do next, as a sentence; empty if there is nothing to do. */
  readonly action: string
  /** Whether the text says what has just happened, so that the caption and the events would repeat it. */
  readonly isNarration: boolean
}

export const NO_PROMPT: Prompt = { text: '', action: '', isNarration: false }

export const spokenPrompt = createStore(NO_PROMPT)

export function useSpokenPrompt(text: string, action: string, isNarration = false): void {
  useEffect(() => {
    spokenPrompt.set({ text, action, isNarration })
    return () => spokenPrompt.set(NO_PROMPT)
  }, [text, action, isNarration])
}
