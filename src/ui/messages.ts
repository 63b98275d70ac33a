/** The React context and hooks that give components the messages of the current language. */
import { createContext, use, useContext } from 'react'
import { loadAllMessages, type Messages, type OpeningMessages } from '../locales/index.ts'
import type { Language } from '../locales/language.ts'

/** The shell provides the messages of the opening page; each lazy component provides all of them to its subtree. */
export const MessagesContext = createContext<OpeningMessages | Messages | null>(null)

/** Returns the messages that load with the page. The components of the first screen use this hook. */
export function useOpeningMessages(): OpeningMessages {
  const messages = useContext(MessagesContext)
  if (messages === null) throw new Error('no messages are provided here')
  return messages
}

const isComplete = (messages: OpeningMessages): messages is Messages => 'errors' in messages

/** `use` needs the same promise in every render. */
const requests: Partial<Record<Language, Promise<Messages>>> = {}

function requestAll(language: Language): Promise<Messages> {
  requests[language] ??= loadAllMessages(language)
  return requests[language]
}

/** Returns all messages. Unless the nearest lazy component comes from `lazy`, rendering waits for them. */
export function useMessages(): Messages {
  const messages = useOpeningMessages()
  return isComplete(messages) ? messages : use(requestAll(messages.language))
}
