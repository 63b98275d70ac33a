/** Puts the story of a wrong entry into words, for the page and the `grade` command. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import { clockAt, type TimeBase } from '../../sim/core/time/clock.ts'
import type { Cause } from './grading/cause.ts'
import type { Traffic } from './grading/missing-member.ts'
import type { Plot, Story } from './grading/story.ts'

export interface StoryText {
  readonly kind: Story['kind']
  readonly node: number
  readonly member: number
  /** The other node that the story leads to, and the member that it failed to list, send or call. */
  readonly cause: Pick<Cause, 'kind' | 'node' | 'member'> | null
  /** The line that decided. Null where there is no evidence against a line. */
  readonly line: number | null
  readonly summary: string
  readonly moments: readonly {
    readonly timeMs: number
    /** The position just after it, in ticks. */
    readonly position: number
    readonly text: string
    readonly isDeciding: boolean
  }[]
}

type TimeOf = (ticks: number) => string

export function describeStory(story: Story, timeBase: TimeBase, t: Messages): StoryText {
  const { kind, node, member, cause, line } = story
  const moments = story.moments.map((moment, index) => {
    const isDeciding = index === story.deciding
    const text = t.story.moments[moment.kind]({
      ...moment,
      node: nodeName(moment.node),
      member: nodeName(moment.member),
      from: moment.from === null ? null : nodeName(moment.from),
      to: moment.to === null ? null : nodeName(moment.to),
    })
    return {
      timeMs: clockAt(moment.tick, timeBase),
      position: moment.position,
      text: [text, ...(isDeciding ? verdictOf(story, t) : [])].join(t.steps.space),
      isDeciding,
    }
  })
  const timeOf: TimeOf = (ticks) => t.format.exactSeconds(clockAt(ticks, timeBase))
  const sentences = cause ? describeCause(story, cause, timeOf, t) : describePlot(story, !line, timeOf, t)
  return {
    kind,
    node,
    member,
    cause: cause && { kind: cause.kind, node: cause.node, member: cause.member },
    line: line?.line ?? null,
    summary: sentences.join(t.steps.space),
    moments,
  }
}

/** Names the deciding line, or says which line is missing. */
function verdictOf(story: Story, t: Messages): string[] {
  const { line, member, moments } = story
  if (line) return [t.story.line(line.line, line.reason)]
  const deciding = moments[story.deciding]
  if (story.kind === 'kept' && story.timeout === 'stuck' && deciding?.kind === 'last-round')
    return [t.story.stuck(nodeName(member))]
  const dropped = moments.find(({ kind }) => kind === 'dropped')?.before ?? null
  if (deciding?.kind !== 'put-back' || deciding.after === null || dropped === null) return []
  return deciding.after <= dropped ? [t.story.notRefused(nodeName(story.node), dropped)] : []
}

function describeCause(story: Story, cause: Cause, timeOf: TimeOf, t: Messages): string[] {
  const [node, member, teller] = [nodeName(story.node), nodeName(story.member), nodeName(cause.node)]
  switch (cause.kind) {
    case 'same-value':
      return [t.story.sameValue(member, cause.value, cause.messages)]
    case 'sent-dropped':
      return [t.story.sentDropped(teller, nodeName(cause.member), nodeName(cause.receiver), cause.value)]
    case 'left-out':
      if (cause.named === null) return [t.story.notPassedOn(teller, node, member, cause.messages)]
      return [t.story.leftOut(teller, node, member, cause.messages, cause.named.map(nodeName))]
    case 'never-called': {
      const since = cause.sinceTick > 0 ? timeOf(cause.sinceTick) : null
      const calls = t.story.neverCalled(teller, node, since, cause.called.map(nodeName))
      return teller === member ? [calls] : [t.story.couldTell(teller, node, member), calls]
    }
    default:
      return [t.story.couldTell(teller, node, member), ...describePlot(cause, false, timeOf, t)]
  }
}

/** Where no line decided, `isUnmarked` adds what did not happen. */
function describePlot(
  plot: Plot & Pick<Story, 'node' | 'member'>,
  isUnmarked: boolean,
  timeOf: TimeOf,
  t: Messages,
): string[] {
  const [node, member] = [nodeName(plot.node), nodeName(plot.member)]
  const traffic = (sender: string, sent: Traffic | undefined, isFirst: boolean): string[] =>
    sent
      ? [
          t.story.traffic(
            sender,
            sent.messages,
            sent.called.map(nodeName),
            sent.reached.map(nodeName),
            isFirst,
          ),
        ]
      : []
  switch (plot.kind) {
    case 'kept':
      return [t.story.kept(node, member, plot.changes, plot.repeats)]
    case 'taken-back':
      return [t.story.takenBack(node, member, plot.times)]
    case 'set-back':
      return [t.story.setBack(node, member)]
    case 'old-value':
      return [t.story.oldValue(node, member, plot.oldValue, plot.newValue)]
    case 'timed-out': {
      const drop = t.story.timedOut(node, member, timeOf(plot.silentTicks), plot.repeats)
      if (plot.missesUpdate) return [drop, t.story.missesUpdate]
      return isUnmarked ? [drop, ...traffic(member, plot.ofMember, true)] : [drop]
    }
    case 'ignored':
      if (isUnmarked && plot.isUnanswered) return [t.story.unanswered(node, member, plot.messages)]
      return [t.story[plot.wasListed ? 'ignoredUpdates' : 'ignored'](node, member, plot.messages)]
    case 'never-told':
      return [
        t.story.neverTold(
          node,
          member,
          plot.sinceTick > 0 ? timeOf(plot.sinceTick) : null,
          plot.isAllRead && !plot.staysSplit,
        ),
        ...traffic(node, plot.ofNode, true),
        ...traffic(member, plot.ofMember, false),
        ...(plot.staysSplit ? [t.story.staysSplit] : []),
      ]
  }
}
