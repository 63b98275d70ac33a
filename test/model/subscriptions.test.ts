/** A component cannot read the run's frame without subscribing to it. */
import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { inProject } from '../../scripts/project.mjs'
import { slowTest } from '../support/cases.ts'

const OPTIONS =
  '--ignoreConfig --noEmit --strict --noUncheckedIndexedAccess --skipLibCheck --allowImportingTsExtensions --target es2023 --jsx react-jsx --types vite/client'

function runTool(tool: string, options: readonly string[], cwd = inProject('.')) {
  return spawnSync(process.execPath, [inProject(tool), ...options], { encoding: 'utf8', cwd })
}

slowTest('the compiler lets a component read the frame only from a hook', () => {
  const cases = inProject('test/model/subscription-cases.tsx')
  const { stdout, status } = runTool('node_modules/typescript/bin/tsc', [...OPTIONS.split(' '), cases])
  expect({ stdout, status }).toEqual({ stdout: '', status: 0 })
})

const SOURCE = `
function View({ run }) {
  useLive(run) // refused
  useStore(run.store, (state) => state.scenario) // refused
  const peeked = peek(run).frame // refused
  const fromPage = page.run.frame // refused
  const live = useLive(run)
  const onClick = () => peek(run).frame
  usePainter(() => paint(peek(run)))
}
function useTick(run) {
  return peek(run).frame.tick // refused
}
const Row = memo(function Row({ run }) {
  return peek(run).frame.tick // refused
})
function rewind(page) {
  return page.run.frame
}`

test('the linter refuses a discarded subscription, and a peek while rendering', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lint-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  copyFileSync(inProject('scripts/lint/subscriptions.grit'), join(folder, 'plugin.grit'))
  writeFileSync(join(folder, 'biome.json'), JSON.stringify({ plugins: ['plugin.grit'] }))
  writeFileSync(join(folder, 'view.tsx'), SOURCE)

  const options = ['lint', '--reporter=github', 'view.tsx']
  const { stdout } = runTool('node_modules/@biomejs/biome/bin/biome', options, folder)
  const refused = [...stdout.matchAll(/title=plugin,.*?,line=(\d+)/g)].map(([, line]) => Number(line))
  const marked = SOURCE.split('\n').flatMap((line, index) => (line.endsWith('// refused') ? index + 1 : []))
  expect(refused.sort((a, b) => a - b)).toEqual(marked)
})
