import type { Messages } from '../../locales/index.ts'
import type { ClusterEvent, Judged, Tied } from '../../trace/questions/news.ts'
import type { MinorEvent } from '../../trace/questions/news-lines.ts'
import { beliefName } from '../beliefs-shown.ts'
import { exitReasonKey } from '../moment.ts'

/** Describes an event as a sentence, without the full stop. */
export function describeEvent(item: ClusterEvent, { happened, views }: Messages): string {
  switch (item.kind) {
    case 'down':
      return happened[exitReasonKey(item.reason)](item.node)
    case 'up':
      return happened.restarted(item.node)
    case 'froze':
      return happened.froze(item.node)
    case 'goes-on':
      return happened.goesOn(item.node)
    case 'first-noticed':
      return describeFirstDetection(item, happened)
    case 'all-noticed':
    case 'all-declared':
      return happened.byAll(item.node, item.to === null ? null : beliefName(item.to))
    case 'declared':
      return item.wrongly
        ? happened.falseAlarm(views.believes[beliefName(item.to)](item.observer, item.node))
        : describeFirstDetection(item, happened)
    case 'false-alarm':
    case 'recovered':
      return describeTransientEvents([item], false, { happened, views })
    case 'agreed':
      return happened.agreed
  }
}

function describeFirstDetection(
  { node, observer, to, tied }: Judged & Tied,
  happened: Messages['happened'],
): string {
  return tied
    ? happened.tie(tied.length, node, beliefName(to))
    : happened.isFirst[beliefName(to)](observer, node)
}

/**
 * Describes a group of false positives, or their retractions, in one sentence. Suspicion across a partition
 * is not called a false positive.
 */
export function describeTransientEvents(
  items: readonly [MinorEvent, ...MinorEvent[]],
  isCut: boolean,
  { happened, views }: Pick<Messages, 'happened' | 'views'>,
): string {
  const [{ kind, node, observer, to }] = items
  const { again, doubted, falseAlarm, cutOff } = happened
  const nodes = new Set(items.map((item) => item.node)).size
  const observers = new Set(items.map((item) => item.observer)).size
  const phrase = (one: string, { by, of, all }: typeof doubted): string => {
    if (nodes === 1) return observers === 1 ? one : of(observers, node)
    return observers === 1 ? by(observer, nodes) : all(nodes)
  }
  if (kind === 'recovered') return phrase(again.one(observer, node), again)
  const what = phrase(views.believes[beliefName(to)](observer, node), doubted)
  return isCut ? cutOff(what) : falseAlarm(what)
}
