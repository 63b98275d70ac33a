/** What the guide remembers. Its step is not part of this, because that follows from the run. */
import type { Store } from '../../../session/store.ts'
import type { TopicState } from '../../../session/topic/topic-reducer.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'

/** From this size on, the size is the topic, and a suggestion about it replaces the guide. */
export const MANY_NODES = 25

export interface GuideState {
  readonly isOpen: boolean
  /** Whether the user is doing what the prompts ask. Only then may the guide pause playback. */
  readonly isFollowed: boolean
  /** Whether the user has picked a protocol or a large size, which gets a suggestion even after the guide. */
  readonly isSuggesting: boolean
  /** The timeout under which the user has watched a false positive. */
  readonly tooShortMs: number | null
  /** The furthest position at which the guide has reported false positives; 0 if it has not. */
  readonly countedTick: number
  /** False positives come and go, but the conclusion stays. */
  readonly hasConcluded: boolean
  /** Whether the prompt needs the age chart, even while an update is followed. */
  readonly hasChart: boolean
  /** Whether the guide leaves room for only the last sentence about a node's belief. */
  readonly needsRoom: boolean
  /** The last moment that fitted the guide, to return to after the user has left its path. */
  readonly lastOnPath: {
    readonly scenario: Scenario
    readonly tick: number
    readonly viewState: TopicState
  } | null
}

export const FRESH_GUIDE: GuideState = {
  isOpen: true,
  isFollowed: false,
  isSuggesting: false,
  tooShortMs: null,
  countedTick: 0,
  hasConcluded: false,
  hasChart: false,
  needsRoom: false,
  lastOnPath: null,
}

export function closeGuide(guide: Store<GuideState>): void {
  guide.set({ isOpen: false, isSuggesting: false })
}
