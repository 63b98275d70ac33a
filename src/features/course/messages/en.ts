/** The course's messages that load with the language, in English. */
import type { Format } from '../../../locales/format.ts'
import { enChallengeTitles } from './en/challenge-titles.ts'
import { enCourse } from './en/course.ts'
import { enExercises, enExerciseTitles } from './en/exercises.ts'
import { enLessons, enLessonTitles } from './en/lessons.ts'
import { enPlaylist } from './en/playlist.ts'

export const enCourseMessages = (format: Format) => ({
  lessons: enLessons(format),
  lessonTitles: enLessonTitles,
  playlist: enPlaylist(format),
  exercises: enExercises,
  challengeTitles: enChallengeTitles,
  exerciseTitles: enExerciseTitles,
  course: enCourse(format),
})
