export type { TermWords } from '../declared-words.ts'
