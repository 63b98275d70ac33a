import type { LaterMessages } from '../../locales/index.ts'
import type { Judged, News, Tied } from '../../trace/questions/news.ts'
import type { PassingNews } from '../../trace/questions/news-lines.ts'
import { nameOf } from '../beliefs-shown.ts'
import { endOf } from '../moment.ts'

/** A piece of news as a sentence, without its full stop. */
export function newsInWords(item: News, { happened, views }: LaterMessages): string {
  switch (item.kind) {
    case 'down':
      return happened[endOf(item.reason)](item.node)
    case 'up':
      return happened.restarted(item.node)
    case 'froze':
      return happened.froze(item.node)
    case 'goes-on':
      return happened.goesOn(item.node)
    case 'first-noticed':
      return firstInWords(item, happened)
    case 'all-noticed':
    case 'all-declared':
      return happened.byAll(item.node, item.to === null ? null : nameOf(item.to))
    case 'declared':
      return item.wrongly
        ? happened.falseAlarm(views.believes[nameOf(item.to)](item.observer, item.node))
        : firstInWords(item, happened)
    case 'false-alarm':
    case 'recovered':
      return passingInWords([item], false, { happened, views })
    case 'agreed':
      return happened.agreed
  }
}

function firstInWords(
  { node, observer, to, tied }: Judged & Tied,
  happened: LaterMessages['happened'],
): string {
  return tied ? happened.tie(tied.length, node, nameOf(to)) : happened.isFirst[nameOf(to)](observer, node)
}

/**
 * What nodes wrongly believed of others, or believe no longer, as one sentence. Who is cut off from whom he doubts raises
 * no false alarm.
 */
export function passingInWords(
  items: readonly [PassingNews, ...PassingNews[]],
  isCut: boolean,
  { happened, views }: Pick<LaterMessages, 'happened' | 'views'>,
): string {
  const [{ kind, node, observer, to }] = items
  const { again, doubted, falseAlarm, cutOff } = happened
  const nodes = new Set(items.map((item) => item.node)).size
  const observers = new Set(items.map((item) => item.observer)).size
  const said = (one: string, { by, of, all }: typeof doubted): string => {
    if (nodes === 1) return observers === 1 ? one : of(observers, node)
    return observers === 1 ? by(observer, nodes) : all(nodes)
  }
  if (kind === 'recovered') return said(again.one(observer, node), again)
  const what = said(views.believes[nameOf(to)](observer, node), doubted)
  return isCut ? cutOff(what) : falseAlarm(what)
}
