/** Puts the story of a wrong entry into words, for the page and the `grade` command. */
import type { Story } from '../experiments/grading/story.ts'
import type { Messages } from '../locales/index.ts'
import { nodeName } from '../locales/node-name.ts'
import { clockAt, type TimeBase } from '../sim/core/time/clock.ts'

export interface StoryText {
  readonly kind: Story['kind']
  readonly node: number
  readonly member: number
  readonly summary: string
  readonly moments: readonly {
    readonly timeMs: number
    /** The position just after it, in ticks. */
    readonly position: number
    readonly text: string
    readonly isDeciding: boolean
  }[]
}

export function describeStory(story: Story, timeBase: TimeBase, t: Messages): StoryText {
  const { kind, node, member } = story
  const moments = story.moments.map((moment, index) => ({
    timeMs: clockAt(moment.tick, timeBase),
    position: moment.position,
    text: t.story.moments[moment.kind]({
      ...moment,
      node: nodeName(node),
      member: nodeName(member),
      from: moment.from === null ? null : nodeName(moment.from),
    }),
    isDeciding: index === story.deciding,
  }))
  return { kind, node, member, summary: summaryOf(story, timeBase, t), moments }
}

function summaryOf(story: Story, timeBase: TimeBase, t: Messages): string {
  const [node, member] = [nodeName(story.node), nodeName(story.member)]
  const timeOf = (ticks: number): string => t.format.exactSeconds(clockAt(ticks, timeBase))
  switch (story.kind) {
    case 'kept':
      return t.story.kept(node, member, story.changes, story.repeats)
    case 'taken-back':
      return t.story.takenBack(node, member, story.times)
    case 'set-back':
      return t.story.setBack(node, member)
    case 'timed-out':
      return t.story.timedOut(node, member, timeOf(story.silentTicks), story.repeats)
    case 'ignored':
      return t.story[story.wasListed ? 'ignoredUpdates' : 'ignored'](node, member, story.messages)
    case 'never-told':
      return [
        t.story.neverTold(
          node,
          member,
          story.sinceTick > 0 ? timeOf(story.sinceTick) : null,
          story.isAllRead,
        ),
        t.story.reached(node, story.nodeReached?.map(nodeName) ?? null, true),
        t.story.reached(member, story.memberReached?.map(nodeName) ?? null, false),
      ].join(t.steps.space)
  }
}
