/** The course's messages that load with the language, in Chinese. */
import type { Format } from '../../../locales/format.ts'
import { zhChallengeTitles } from './zh/challenge-titles.ts'
import { zhCourse } from './zh/course.ts'
import { zhExercises, zhExerciseTitles } from './zh/exercises.ts'
import { zhLessons, zhLessonTitles } from './zh/lessons.ts'
import { zhPlaylist } from './zh/playlist.ts'

export const zhCourseMessages = (format: Format) => ({
  lessons: zhLessons(format),
  lessonTitles: zhLessonTitles,
  playlist: zhPlaylist(format),
  exercises: zhExercises,
  challengeTitles: zhChallengeTitles,
  exerciseTitles: zhExerciseTitles,
  course: zhCourse(format),
})
