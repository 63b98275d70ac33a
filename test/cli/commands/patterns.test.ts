/** Folders and patterns as arguments. Windows shells pass a pattern on unexpanded. */
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { cli } from '../../support/cli.ts'

let folder = ''
const path = (name: string) => join(folder, name)
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'patterns-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

test('logs reads a folder or a pattern as it reads the files, whose order it keeps', async () => {
  const files = ['alder', 'birch'].map((host) => {
    mkdirSync(path(host))
    const file = path(`${host}/node[1].log`)
    copyFileSync(new URL('./deployments/valkey.log', import.meta.url), file)
    return file
  })
  const logs = (...args: string[]) => cli(['logs', ...args, '--json'])
  const wanted = await logs(...files)
  expect(wanted.stdout).toMatch(/alder.*birch/)
  for (const arg of [folder, path('*'), path('*/*.log')]) expect(await logs(arg)).toEqual(wanted)
  const reversed = await cli(['logs', files[1], files[0]])
  expect(reversed.stdout).toMatch(/dead +birch.*alder/)
})

test('merge takes the results from a folder, but not the plan or an older copy', async () => {
  const plan = { measure: 'calm', trials: 1, across: { name: 'nodes', values: [2, 3] } }
  writeFileSync(path('plan.json'), JSON.stringify(plan))
  expect((await cli(['merge', folder])).stderr).toBe(`error: ${folder} has no .jsonl files.`)
  const shards: string[] = []
  for (const shard of ['1/2', '2/2'])
    shards.push((await cli(['sweep', path('plan.json'), '--shard', shard, '--jobs', '1'])).stdout)
  const older = `${shards[0]}.older`
  copyFileSync(shards[0], older)
  const wanted = await cli(['merge', ...shards])
  expect(wanted.code).toBe(0)
  for (const args of [[folder], [path('*.jsonl')], [older, shards[1]]])
    expect(await cli(['merge', ...args])).toEqual(wanted)
})

test.each(['logs', 'merge'])('%s names a pattern or a folder that yields nothing', async (command) => {
  for (const arg of [path('*.none'), folder])
    expect(await cli([command, arg])).toMatchObject({ code: 2, stderr: expect.stringContaining(arg) })
})
