/** The story of a wrong entry, in English. It states facts about the run, and leaves the cure to the hint. */
import type { Format } from '../format.ts'
import { MAX_NAMED } from '../node-name.ts'

/** A call of the node. Its values are null where there is none, or none is known. */
export interface MomentFacts {
  readonly node: string
  readonly member: string
  readonly from: string | null
  readonly offered: number | null
  readonly before: number | null
  readonly after: number | null
}

export const enStory = ({ number, plural, list }: Format) => {
  const times = (count: number): string => ['once', 'twice'][count - 1] ?? `${number(count)} times`
  const messages = (count: number): string => `${number(count)} ${plural(count, 'message', 'messages')}`
  return {
    kept: (node: string, member: string, changes: number, repeats: number): string => {
      const changed = changes === 0 ? 'has not changed' : `has changed ${times(changes)}`
      const repeated = repeats === 0 ? '' : `, and ${messages(repeats)} repeated its last value`
      return `${node} has not dropped ${member} since it died. The entry ${changed}${repeated}.`
    },
    takenBack: (node: string, member: string, count: number): string =>
      count === 1
        ? `${node} dropped ${member}, and then took it back.`
        : `${node} dropped ${member} and took it back ${times(count)}.`,
    setBack: (node: string, member: string): string =>
      `A message lowered ${node}’s value for ${member}, and ${node} then dropped ${member}.`,
    timedOut: (node: string, member: string, silence: string, repeats: number): string =>
      `${node} dropped ${member} ${silence} after the entry last changed.${repeats === 0 ? '' : ` Meanwhile, ${messages(repeats)} repeated its value.`}`,
    ignored: (node: string, member: string, count: number): string =>
      `${node} read ${messages(count)} with news of ${member}. It still did not list ${member}.`,
    ignoredUpdates: (node: string, member: string, count: number): string =>
      `${node} read ${messages(count)} with a newer value for ${member}, kept the old value, and then dropped ${member}.`,
    neverTold: (node: string, member: string, since: string | null, isAllRead: boolean): string =>
      `Since ${since ?? 'the start'}, ${node} has read no message from ${member}.${isAllRead ? ` No other message had a newer value for ${member}.` : ''}`,
    /** Follows `neverTold`. `receivers` is null if the sender sent nothing. */
    reached: (sender: string, receivers: readonly string[] | null, isFirst: boolean): string => {
      const subject = isFirst ? `In that time, ${sender}` : sender
      if (receivers === null) return `${subject} sent nothing.`
      if (receivers.length === 0) return `${subject} reached nobody.`
      if (receivers.length > MAX_NAMED) return `${subject} reached ${number(receivers.length)} nodes.`
      return `${subject} reached ${list(receivers)}.`
    },
    moments: {
      killed: ({ member }: MomentFacts): string => `${member} is killed.`,
      restarted: ({ member }: MomentFacts): string => `${member} restarts.`,
      'node-restarted': ({ node }: MomentFacts): string => `${node} restarts.`,
      split: ({ node, member }: MomentFacts): string => `${node} is cut off from ${member}.`,
      healed: (_: MomentFacts): string => 'The network heals.',
      changed: ({ node, member, from, before, after }: MomentFacts): string => {
        const cause = from === null ? node : `A message from ${from}`
        if (before === null || after === null || before === after)
          return `${cause} adds ${member}${after === null ? '' : ` with the value ${after}`}.`
        return `${cause} turns ${before} into ${after}.`
      },
      repeated: ({ from, offered }: MomentFacts): string => `A message from ${from} repeats ${offered}.`,
      dropped: ({ node, member, from }: MomentFacts): string =>
        `${node} drops ${member}${from === null ? '' : ` on reading a message from ${from}`}.`,
      'put-back': ({ node, member, from, after }: MomentFacts): string =>
        `${from === null ? node : `A message from ${from}`} puts ${member} back${after === null ? '' : ` with the value ${after}`}.`,
      ignored: ({ member, from, offered, before, after }: MomentFacts): string => {
        const message = `A message from ${from} ${offered === null ? 'arrives' : `has ${offered} for ${member}`}.`
        if (before !== after) return `${message} ${member} is still not listed as alive.`
        return `${message} The entry stays ${after ?? 'missing'}.`
      },
      'last-sent': ({ node }: MomentFacts): string => `${node} sends its last message.`,
      'last-round': ({ node }: MomentFacts): string => `${node} runs its last round before the check.`,
    },
  }
}
