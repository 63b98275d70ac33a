/** How each protocol of a comparison works, by language. It loads with the comparison's view. */
import { enWorkings } from './en/workings.ts'
import type { Messages } from './index.ts'
import { zhWorkings } from './zh/workings.ts'

export function workingsIn({ language, format }: Messages): ReturnType<typeof enWorkings> {
  return { en: enWorkings, zh: zhWorkings }[language](format)
}
