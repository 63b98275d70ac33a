/** The story of a lab test that failed, by language. It loads with the lab's results. */
import { enStory } from './en/story.ts'
import type { Messages } from './index.ts'
import { zhStory } from './zh/story.ts'

export function storyIn({ language, format }: Messages): ReturnType<typeof enStory> {
  return { en: enStory, zh: zhStory }[language](format)
}
