/** The React context and hook that give components the messages of the current language. */
import { createContext, useContext } from 'react'
import type { Messages } from '../locales/index.ts'

export const MessagesContext = createContext<Messages | null>(null)

export function useMessages(): Messages {
  const messages = useContext(MessagesContext)
  if (messages === null) throw new Error('no messages are provided here')
  return messages
}
