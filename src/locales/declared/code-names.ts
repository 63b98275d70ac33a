export type { Meaning } from '../declared-words.ts'
