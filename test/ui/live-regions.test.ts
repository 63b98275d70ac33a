import { readFileSync } from 'node:fs'
import { globSync } from 'tinyglobby'
import { expect, test } from 'vitest'

/** A status whose text is not in a paragraph of its own. */
const BARE_STATUS = /<output\b|<(p|span)\b[^>]*role="status"/

/** Their text passes, so nobody goes back to read it. */
const PASSING = [
  'src/app/playground/transport/transport.tsx',
  'src/features/course/page/playlist/playlist-editor.tsx',
  'src/features/course/page/question-card.tsx',
  'src/features/logs/page/logs-dialog.tsx',
  'src/ui/controls/copy-button.tsx',
  'src/ui/overlays/dialog.tsx',
  'src/views/timeline/lane-bar.tsx',
]

test('text that stays has `aria-live`, because Orca reads a bare status line by line as "statusbar"', () => {
  const files = globSync('src/**/*.tsx').filter((file) => BARE_STATUS.test(readFileSync(file, 'utf8')))
  expect(files.toSorted()).toEqual(PASSING)
})
