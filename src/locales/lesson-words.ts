/** A lesson's entry in the lesson list. Titles are in the locales so that the list does not load every lesson. */
export interface LessonTitle {
  readonly title: string
  /** The lesson's topic, as one question. */
  readonly asks: string
}
