/** The lab's messages that load with the language, in Chinese. */
import type { Format } from '../../../locales/format.ts'
import { zhScriptTests, zhTasks } from './zh/code-tasks.ts'
import { zhLab } from './zh/lab.ts'
import { zhStory } from './zh/story.ts'

export const zhLabMessages = (format: Format) => ({
  taskMessages: zhTasks,
  lab: zhLab,
  story: zhStory(format),
  ownText: zhScriptTests(format),
})
