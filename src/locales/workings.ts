/** How a run of a race works, by language. It loads with Compare. */
import { enWorkings } from './en/workings.ts'
import type { Messages } from './index.ts'
import { zhWorkings } from './zh/workings.ts'

export function workingsIn({ language, format }: Messages): ReturnType<typeof enWorkings> {
  return { en: enWorkings, zh: zhWorkings }[language](format)
}
