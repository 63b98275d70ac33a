export type { Delays } from './declared-words.ts'
