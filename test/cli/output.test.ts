/** No name reaches a terminal or an export with its control characters. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { withVisibleControls } from '../../src/cli/output.ts'
import { createProgram } from '../../src/cli/program.ts'
import { withProgress } from '../../src/cli/progress-bar.ts'
import { writeGift } from '../../src/features/course/gift.ts'
import { cli } from '../support/cli.ts'

const NAME = 'a\u001b[2J\u009b\u202e\u2066\r\u2028b'
const SHOWN = 'a\\u001b[2J\\u009b\\u202e\\u2066\\u000d\\u2028b'
const CONTROL = /(?!\n)[\p{Cc}\p{Bidi_Control}\u2028\u2029]/u
const PLAN = {
  measure: 'calm',
  trials: 1,
  clusters: { [NAME]: { nodes: 2 } },
  across: { name: 'cluster', values: [NAME] },
}

const commands = createProgram({} as never).commands.map((command) => command.name())

test.each(commands)('%s shows the control characters of a wrong option', async (command) => {
  const { stderr } = await cli([command, `--${NAME}`])
  expect(stderr).toMatch(/^error: /)
  expect(stderr).not.toMatch(CONTROL)
})

test.each(['run', 'follow', 'check', 'sweep', 'merge', 'advise', 'logs', 'decode'])(
  '%s shows those of a file’s name',
  async (command) => expect((await cli([command, NAME])).stderr).toContain(SHOWN),
)

test('an error shows those of a name in a file', async () => {
  expect((await cli('run -', { stdin: JSON.stringify({ protocol: NAME }) })).stderr).toContain(SHOWN)
})

test('logs shows a right-to-left override in a member’s name', async () => {
  const stdin = '2025/01/28 08:00:12 [ERR] memberlist: Conflicting address for a\u202eb. Mine: 1'
  const { stdout } = await cli('logs -', { stdin })
  expect(stdout).toContain('a\\u202eb')
  expect(stdout).not.toMatch(CONTROL)
})

test('JSON output has none, and still holds the exact name', async () => {
  const { stdout } = await cli('check -', { stdin: JSON.stringify(PLAN) })
  expect(stdout).not.toMatch(CONTROL)
  expect(JSON.parse(stdout).plan).toMatchObject(PLAN)
})

test('sweep and merge show those of a cluster’s name', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'names-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const results = join(folder, 'results.jsonl')
  const table = await cli(['sweep', '-', '--out', results], { stdin: JSON.stringify(PLAN) })
  for (const { stdout } of [table, await cli(['merge', results]), await cli(['merge', results, '--csv'])]) {
    expect(stdout).toContain('\\u001b[2J\\u009b\\u202e')
    expect(stdout).not.toMatch(CONTROL)
  }
})

test('GIFT shows those of a seed', () => {
  const gift = writeGift([{ title: NAME, text: 'Why?', answers: { kind: 'word', right: 'n0' }, why: '' }])
  expect(gift).toContain(SHOWN.replaceAll('\\', '\\\\'))
})

test('the progress bar keeps its own', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const stderr = vi.fn()
  await withProgress(withVisibleControls({ isTerminal: true, stderr } as never), (onProgress) => {
    vi.advanceTimersByTime(2000)
    onProgress?.(1, 2)
  })
  expect(stderr).toHaveBeenLastCalledWith('\r\u001b[K')
})
