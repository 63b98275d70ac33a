import type { WordTable } from '../table.ts'

/** What the views are called. */
export const VIEW_NAMES: WordTable<string> = {
  graph: { en: 'Graph', zh: '拓扑图' },
  matrix: { en: 'Matrix', zh: '矩阵' },
  'space-time': { en: 'Space–time', zh: '时空图' },
  spread: { en: 'Spread', zh: '传播' },
  compare: { en: 'Compare', zh: '对比' },
  code: { en: 'Code', zh: '代码' },
  table: { en: 'Table', zh: '表格' },
}
