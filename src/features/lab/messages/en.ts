/** The lab's messages that load with the language, in English. */
import type { Format } from '../../../locales/format.ts'
import { enScriptTests, enTasks } from './en/code-tasks.ts'
import { enLab } from './en/lab.ts'
import { enStory } from './en/story.ts'

export const enLabMessages = (format: Format) => ({
  taskMessages: enTasks,
  lab: enLab,
  story: enStory(format),
  ownText: enScriptTests(format),
})
