/** The course: its chapters and their lessons. Each lesson is loaded on demand, together with its texts. */
import type { Lesson } from './lesson.ts'
import type { LessonTranslations } from './lesson-text.ts'

export interface Chapter {
  /** The key of the chapter's title in the messages. */
  readonly name: string
  readonly lessons: readonly LessonEntry[]
}

export interface LessonEntry {
  /** The lesson's name in `?lesson=` and in the stored progress. Never rename one. */
  readonly name: string
  /** Estimated duration at a relaxed pace. */
  readonly minutes: number
  /** The terms that the lesson teaches, as keys of the glossary. */
  readonly terms: readonly string[]
  /** The names of the challenges that follow the lesson. */
  readonly challenges: readonly string[]
  /** The names of the coding tasks that follow the lesson. */
  readonly tasks: readonly string[]
  load(): Promise<readonly [Lesson, LessonTranslations]>
}

type Outline = Pick<LessonEntry, 'minutes' | 'terms'> & Partial<Pick<LessonEntry, 'challenges' | 'tasks'>>

interface LessonModule {
  readonly lesson: Lesson
  readonly texts: LessonTranslations
}

/** A lesson's number, such as 2.3, follows from its position here. */
export const CHAPTERS: readonly Chapter[] = [
  {
    name: 'spreading',
    lessons: [
      entry('rumour', () => import('./lessons/rumour-spreading/lesson.ts'), {
        minutes: 2,
        terms: ['gossip', 'rumour', 'round'],
        challenges: ['last'],
      }),
      entry('asking', () => import('./lessons/push-pull/lesson.ts'), {
        minutes: 2,
        terms: ['push', 'pull', 'pushPull'],
      }),
      entry('topology', () => import('./lessons/topologies/lesson.ts'), {
        minutes: 3,
        terms: ['topology', 'diameter'],
      }),
    ],
  },
  {
    name: 'heartbeats',
    lessons: [
      entry('noticing', () => import('./lessons/failure-detection/lesson.ts'), {
        minutes: 4,
        terms: ['memberList', 'heartbeat', 'tFail', 'stale'],
        tasks: ['mute', 'unstamped', 'backward'],
      }),
      entry('patience', () => import('./lessons/timeouts/lesson.ts'), {
        minutes: 2,
        terms: ['falsePositive', 'detectionTime'],
        challenges: ['lossy'],
        tasks: ['punctual'],
      }),
      entry('growing', () => import('./lessons/cluster-size/lesson.ts'), {
        minutes: 3,
        terms: ['fanout', 'tFail'],
        challenges: ['thrifty'],
        tasks: ['thrifty', 'loyal'],
      }),
      entry('watchman', () => import('./lessons/central-monitor/lesson.ts'), {
        minutes: 2,
        terms: ['failureDetector', 'singlePointOfFailure'],
        challenges: ['liar'],
      }),
      entry('completeness', () => import('./lessons/completeness/lesson.ts'), {
        minutes: 4,
        terms: [
          'completeness',
          'accuracy',
          'strongCompleteness',
          'weakCompleteness',
          'strongAccuracy',
          'weakAccuracy',
          'eventualAccuracy',
        ],
      }),
      entry('pause', () => import('./lessons/process-pauses/lesson.ts'), {
        minutes: 1,
        terms: ['processPause', 'falsePositive'],
        tasks: ['oversleeper'],
      }),
      entry('clock', () => import('./lessons/clock-skew/lesson.ts'), {
        minutes: 3,
        terms: ['clockSkew', 'heartbeat'],
        challenges: ['buried', 'quarrel'],
      }),
      entry('zombies', () => import('./lessons/zombies/lesson.ts'), {
        minutes: 3,
        terms: ['zombie', 'tCleanup', 'tombstone'],
        challenges: ['undead'],
        tasks: ['hoarder', 'undead', 'credulous'],
      }),
    ],
  },
  {
    name: 'swim',
    lessons: [
      entry('suspicion', () => import('./lessons/swim-suspicion/lesson.ts'), {
        minutes: 3,
        terms: ['swim', 'indirectProbe', 'suspicion', 'incarnation'],
      }),
      entry('cost', () => import('./lessons/message-cost/lesson.ts'), {
        minutes: 2,
        terms: ['allToAll', 'piggyback'],
      }),
      entry('healing', () => import('./lessons/partitions/lesson.ts'), {
        minutes: 3,
        terms: ['partition', 'seedNode', 'antiEntropy'],
        challenges: ['parted', 'reunion'],
      }),
    ],
  },
  {
    name: 'systems',
    lessons: [
      entry('accused', () => import('./lessons/lifeguard/lesson.ts'), {
        minutes: 3,
        terms: ['lifeguard', 'suspicion'],
        challenges: ['lifeguard'],
      }),
      entry('learning', () => import('./lessons/phi-accrual/lesson.ts'), {
        minutes: 3,
        terms: ['phi', 'detectionTime'],
      }),
      entry('incident', () => import('./lessons/real-logs/lesson.ts'), {
        minutes: 4,
        terms: ['suspicion', 'processPause', 'failureDetector'],
      }),
    ],
  },
  {
    name: 'beyond',
    lessons: [
      entry('replicas', () => import('./lessons/anti-entropy/lesson.ts'), {
        minutes: 4,
        terms: ['antiEntropy', 'replica', 'version', 'eventualConsistency', 'digest', 'tombstone'],
      }),
      entry('averaging', () => import('./lessons/push-sum/lesson.ts'), {
        minutes: 4,
        terms: ['aggregation', 'pushSum', 'massConservation'],
      }),
      entry('sampling', () => import('./lessons/peer-sampling/lesson.ts'), {
        minutes: 5,
        terms: ['peerSampling', 'partialView', 'overlay', 'inDegree', 'partition'],
      }),
    ],
  },
]

/** All lessons, in the order of the course. */
export const LESSONS: readonly LessonEntry[] = CHAPTERS.flatMap(({ lessons }) => lessons)

function entry(name: string, importModule: () => Promise<LessonModule>, outline: Outline): LessonEntry {
  const load: LessonEntry['load'] = () => importModule().then(({ lesson, texts }) => [lesson, texts])
  return { name, challenges: [], tasks: [], ...outline, load }
}
