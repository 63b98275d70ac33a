/** The story of a wrong entry, in English. It states facts about the run, and leaves the cure to the hint. */
import type { Format } from '../../../../locales/format.ts'
import { MAX_NAMED } from '../../../../locales/node-name.ts'

/** A call of a node. Its values are null where there is none, or none is known. */
export interface MomentFacts {
  readonly node: string
  readonly member: string
  readonly from: string | null
  readonly to: string | null
  readonly offered: number | null
  readonly before: number | null
  readonly after: number | null
}

export const enStory = ({ number, plural, list }: Format) => {
  const times = (count: number): string => ['once', 'twice'][count - 1] ?? `${number(count)} times`
  const messages = (count: number): string => `${number(count)} ${plural(count, 'message', 'messages')}`
  const some = (names: readonly string[]): string =>
    names.length > MAX_NAMED ? `${number(names.length)} nodes` : list(names)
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
    oldValue: (node: string, member: string, old: number, restarted: number): string =>
      `In ${node}’s list, ${member}’s old value from before the crash, ${old}, beats the ${restarted} that it sent after its restart.`,
    timedOut: (node: string, member: string, silence: string, repeats: number): string =>
      `${node} dropped ${member} when the entry had not changed for ${silence}.${repeats === 0 ? '' : ` Meanwhile, ${messages(repeats)} repeated its value.`}`,
    ignored: (node: string, member: string, count: number): string =>
      `${node} read ${messages(count)} with news of ${member}. It still did not list ${member}.`,
    ignoredUpdates: (node: string, member: string, count: number): string =>
      `${node} read ${messages(count)} with a newer value for ${member}, kept the old value in its list, and then dropped ${member}.`,
    neverTold: (node: string, member: string, since: string | null, isAllRead: boolean): string =>
      `Since ${since ?? 'the start'}, ${node} has read no message from ${member}.${isAllRead ? ` No other message had a newer value for ${member}.` : ''}`,
    /** Follows `neverTold` or `timedOut`. */
    traffic: (
      sender: string,
      count: number,
      called: readonly string[],
      reached: readonly string[],
      isFirst: boolean,
    ): string => {
      const opening = isFirst ? `In that time, ${sender}` : sender
      if (count === 0) return `${opening} sent nothing.`
      if (reached.length === 0)
        return `${opening} sent ${messages(count)} to ${some(called)}, and none was read.`
      return `${opening} sent ${messages(count)} and reached ${some(reached)}.`
    },
    missesUpdate: 'That change did not restart the timeout.',
    staysSplit: 'Nobody calls across.',
    unanswered: (node: string, member: string, count: number): string =>
      `${node} read ${messages(count)} from ${member}, but never replied and did not list ${member}.`,
    couldTell: (teller: string, node: string, member: string): string =>
      teller === member
        ? `${teller} does not call ${node}.`
        : `${teller} could have told ${node} about ${member}.`,
    neverCalled: (teller: string, node: string, since: string | null, called: readonly string[]): string =>
      `${teller} lists ${node}, but since ${since ?? 'the start'} it has sent only to ${some(called)}.`,
    leftOut: (
      teller: string,
      node: string,
      member: string,
      count: number,
      named: readonly string[],
    ): string =>
      `${teller} ${teller === member ? 'left itself' : `lists ${member}, but left it`} out of ${messages(count)} to ${node}. The last ${named.length === 0 ? 'named nobody' : `named only ${some(named)}`}.`,
    notPassedOn: (teller: string, node: string, member: string, count: number): string =>
      `${teller} lists ${member}, but ${node} learned nothing of ${member} from ${messages(count)} that ${teller} sent it.`,
    sameValue: (member: string, value: number, count: number): string =>
      `${member} never sends a new value for itself: all ${messages(count)} had ${value}.`,
    sentDropped: (teller: string, member: string, receiver: string, value: number): string =>
      `${teller} had dropped ${member}, but still sent its entry. So the old value ${value} came back to ${receiver}.`,
    /** Follows the deciding moment. */
    line: (line: number, reason: { readonly text: string; readonly result: string } | null): string =>
      reason ? `Line ${line}: ${reason.text} is ${reason.result}.` : `See line ${line}.`,
    stuck: (member: string): string => `It checks a timeout, but the age of ${member} does not grow.`,
    notRefused: (node: string, dropped: number): string =>
      `That is no newer than the ${dropped} that ${node} dropped, but no record of the drop keeps it out.`,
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
      arrived: ({ member, from, offered }: MomentFacts): string =>
        `A message from ${from} ${offered === null ? 'arrives' : `has ${offered} for ${member}`}.`,
      restamped: ({ node, member, from, offered, after }: MomentFacts): string =>
        `A message from ${from} has ${offered} for ${member}, but ${node} stores ${after}.`,
      repeated: ({ from, offered }: MomentFacts): string => `A message from ${from} repeats ${offered}.`,
      dropped: ({ node, member, from }: MomentFacts): string =>
        `${node} drops ${member}${from === null ? '' : ` on reading a message from ${from}`}.`,
      'put-back': ({ node, member, from, after }: MomentFacts): string =>
        `${from === null ? node : `A message from ${from}`} puts ${member} back in ${from === null ? 'its' : `${node}’s`} list${after === null ? '' : ` with the value ${after}`}.`,
      ignored: ({ node, member, from, offered, before, after }: MomentFacts): string => {
        const message = `A message from ${from} ${offered === null ? 'arrives' : `has ${offered} for ${member}`}.`
        if (before !== after) return `${message} ${member} is still not listed as alive.`
        return `${message} ${node}’s entry stays ${after ?? 'missing'}.`
      },
      'not-listed': ({ node, member }: MomentFacts): string =>
        `${node}’s next round does not list ${member}.`,
      sent: ({ node, member, to, offered, after }: MomentFacts): string => {
        if (offered === null) return `${node} sends to ${to}.`
        const held = after === null || after === offered ? '' : `, although its own entry is ${after}`
        return `${node} sends ${to} the value ${offered} for ${member}${held}.`
      },
      'last-sent': ({ node }: MomentFacts): string => `${node} sends its last message.`,
      'last-round': ({ node }: MomentFacts): string => `${node} runs its last round before the check.`,
    },
  }
}
