/** The React context and hooks that give components the messages of the current language. */
import { createContext, useContext } from 'react'
import type { Messages, OpeningMessages } from '../locales/index.ts'

/** The shell provides the messages of the opening page; each lazy component provides all of them to its subtree. */
export const MessagesContext = createContext<OpeningMessages | Messages | null>(null)

/** Returns the messages that load with the page. The components of the first screen use this hook. */
export function useOpeningMessages(): OpeningMessages {
  const messages = useContext(MessagesContext)
  if (messages === null) throw new Error('no messages are provided here')
  return messages
}

const isComplete = (messages: OpeningMessages): messages is Messages => 'errors' in messages

/** Returns all messages. They load later than the first screen, so only what `lazy` renders may use this hook. */
export function useMessages(): Messages {
  const messages = useOpeningMessages()
  if (!isComplete(messages)) throw new Error('outside a lazy component, call useOpeningMessages')
  return messages
}
