/** Provides the function that opens the coding exercises. The default does nothing. */
import { createContext } from 'react'

export const TasksContext = createContext<() => void>(() => undefined)
