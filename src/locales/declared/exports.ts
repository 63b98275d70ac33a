import type { WordTable } from '../table.ts'

/** What the exports are called. */
export const EXPORT_NAMES: WordTable<string> = {
  'json-lines': { en: 'Events (JSON lines)', zh: '事件（JSON lines）' },
  shiviz: { en: 'Vector clocks (ShiViz)', zh: '向量时钟（ShiViz）' },
  'member-lists': { en: 'Member lists (CSV)', zh: '成员列表（CSV）' },
}
