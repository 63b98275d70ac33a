import './news-filter.css'
import { nodeName } from '../../locales/node-name.ts'
import { useMessages } from '../../ui/words.ts'
import { EVENT_CATEGORIES, type EventCategory, type EventLogFilter } from './news-kinds.ts'

interface EventFilterBarProps {
  readonly nodes: number
  readonly wish: EventLogFilter
  change(filter: EventLogFilter): void
}

/** Filters the log by event category and by node. */
export function EventFilterBar({ nodes, wish: filter, change }: EventFilterBarProps) {
  const { newsList } = useMessages()
  const toggle = (group: EventCategory): void => {
    const groups = new Set(filter.groups)
    if (!groups.delete(group)) groups.add(group)
    change({ ...filter, groups })
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: the filter is not a form.
    <div className="news-filter" role="group" aria-label={newsList.filter}>
      {EVENT_CATEGORIES.map((group) => (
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
