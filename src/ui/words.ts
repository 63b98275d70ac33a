/** The React context and hook that give components the messages of the current language. */
import { createContext, useContext } from 'react'
import type { Messages } from '../locales/index.ts'

/** The shell provides the messages of the opening page; each lazy component provides the full set to its subtree. */
export const WordsContext = createContext<Messages | null>(null)

export function useWords(): Messages {
  const messages = useContext(WordsContext)
  if (messages === null) throw new Error('no messages are provided here')
  return messages
}
