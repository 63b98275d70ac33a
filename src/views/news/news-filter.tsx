import './news-filter.css'
import { nodeName } from '../../locales/node-name.ts'
import { useWords } from '../../ui/words.ts'
import { NEWS_GROUPS, type NewsGroup, type NewsWish } from './news-kinds.ts'

interface EventFilterBarProps {
  readonly nodes: number
  readonly wish: NewsWish
  change(filter: NewsWish): void
}

/** Filters the log by event category and by node. */
export function NewsFilter({ nodes, wish: filter, change }: EventFilterBarProps) {
  const { newsList } = useWords()
  const toggle = (group: NewsGroup): void => {
    const groups = new Set(filter.groups)
    if (!groups.delete(group)) groups.add(group)
    change({ ...filter, groups })
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: the filter is not a form.
    <div className="news-filter" role="group" aria-label={newsList.filter}>
      {NEWS_GROUPS.map((group) => (
        <button
          key={group}
          type="button"
          className="filter"
          aria-pressed={filter.groups.has(group)}
          onClick={() => toggle(group)}
        >
          {newsList.kinds[group]}
        </button>
      ))}
      <select
        aria-label={newsList.node}
        value={filter.node ?? ''}
        onChange={(event) =>
          change({ ...filter, node: event.target.value === '' ? null : Number(event.target.value) })
        }
      >
        <option value="">{newsList.everyNode}</option>
        {Array.from({ length: nodes }, (_, node) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a node is its index.
          <option key={node} value={node}>
            {nodeName(node)}
          </option>
        ))}
      </select>
    </div>
  )
}
