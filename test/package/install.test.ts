/** Installs the package into empty folders with the manual's commands, from a tarball and from git, and uses it there. */
import { execFile, spawn } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { chromium } from '@playwright/test'
import { publint } from 'publint'
import { build, type Rolldown } from 'vite'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { inProject, root } from '../../scripts/project.mjs'
import { QUIET_ARGS } from '../../scripts/testing/browser-args.mjs'
import { findBrowser } from '../../scripts/testing/find-browser.mjs'
import { PAGE_POLICY } from '../../src/cli/security-headers.ts'
import { simulate } from '../../src/index.ts'
import { IS_NIGHTLY } from '../support/sample.ts'

const SCENARIO = { protocol: 'swim', nodes: 6, actions: [{ at: 100, kind: 'kill', node: 3 }] }
const INSTALL_TIMEOUT_MS = 600_000
const expected = simulate(SCENARIO, { rounds: 20 })
const base = mkdtempSync(join(tmpdir(), 'gossip-package-'))
const repository = join(base, 'repository')
let tarball = ''

async function run(cwd: string, program: string, ...args: string[]): Promise<string> {
  // On Windows npm and npx are batch files, which only a shell can start.
  const shell = process.platform === 'win32' && program.startsWith('np')
  // Vitest's NODE_ENV would reach the builds. With `allow-git` set to npm 12's default, npm 11 is just as strict.
  const env = { ...process.env, NODE_ENV: undefined, npm_config_allow_git: 'none' }
  return (await promisify(execFile)(program, args, { cwd, shell, env })).stdout
}

/** Returns the arguments of the manual's `npm install` command for a source. */
function documentedArguments(source: string): string[] {
  const commands = readFileSync(inProject('docs/cli.md'), 'utf8').match(/(?<=^ {4}npm )install .*/gm) ?? []
  const command = commands.find((one) => one.includes(source))
  if (command === undefined) throw new Error(`The manual has no command that installs ${source}.`)
  return command
    .split(' ')
    .map((word) => word.replace('file:///path/to/checkout', pathToFileURL(repository).href))
}

async function openBrowser() {
  const browser = await chromium.launch({
    executablePath: findBrowser(),
    args: QUIET_ARGS,
  })
  onTestFinished(() => browser.close())
  return browser.newPage()
}

beforeAll(async () => {
  // A repository of the working tree, so that uncommitted changes are tested too.
  const files = await run(root, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard')
  for (const file of files.split('\0'))
    if (file !== '' && existsSync(inProject(file))) cpSync(inProject(file), join(repository, file))
  await run(repository, 'git', 'init')
  await run(repository, 'git', 'add', '.')
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgsign=false']
  await run(repository, 'git', ...identity, 'commit', '--quiet', '--message', 'Snapshot')
  await run(root, 'npm', 'pack', '--pack-destination', base)
  tarball = join(base, readdirSync(base).find((name) => name.endsWith('.tgz')) ?? '')
}, INSTALL_TIMEOUT_MS)
afterAll(() => rmSync(base, { recursive: true, force: true, maxRetries: 5 }))

test('the tarball passes publint', async () => {
  const { messages } = await publint({
    pack: { tarball: new Uint8Array(readFileSync(tarball)).buffer },
    level: 'warning',
  })
  expect(messages).toEqual([])
})

describe.each([
  ['tarball', () => `./${basename(tarball)}`],
  ['git', () => 'git+file:'],
])('installed from %s', (name, source) => {
  const folder = join(base, name)
  const installed = join(folder, 'node_modules/gossip-playground')
  // Both sources go through the same build, so a few tests show that it ran for git.
  const detailTest = test.runIf(name === 'tarball' || IS_NIGHTLY)
  const command = (...args: string[]) => run(folder, 'npx', '--no', '--', 'gossip-playground', ...args)

  beforeAll(async () => {
    mkdirSync(folder)
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
    writeFileSync(join(folder, 'scenario.json'), JSON.stringify(SCENARIO))
    cpSync(tarball, join(folder, basename(tarball)))
    const options = ['--engine-strict', '--prefer-offline', '--no-audit', '--no-fund']
    await run(folder, 'npm', ...documentedArguments(source()), ...options)
  }, INSTALL_TIMEOUT_MS)

  test('holds only built files, types and docs, and brings no build tools', () => {
    expect(readdirSync(installed).sort()).toEqual([
      'LICENSE',
      'README.md',
      'README.zh.md',
      'dist',
      'docs',
      'lib',
      'package.json',
    ])
    const files = readdirSync(installed, { recursive: true, encoding: 'utf8' })
    expect(files.filter((file) => /(?<!\.d)\.tsx?$|\.map$/.test(file))).toEqual([])
    for (const tool of ['vite', 'typescript', 'react', 'd3'])
      expect(readdirSync(join(folder, 'node_modules'))).not.toContain(tool)
  })

  detailTest('exports the JSON Schemas that the command prints', async () => {
    const path = createRequire(join(folder, 'package.json')).resolve('gossip-playground/schemas/plan.json')
    expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual(JSON.parse(await command('schema', 'plan')))
  })

  test("run gives the checkout's report, on one thread and on two", async () => {
    for (const shards of ['1', '2'])
      expect(JSON.parse(await command('run', 'scenario.json', '--rounds', '20', '--shards', shards))).toEqual(
        expected,
      )
  })

  detailTest('sweep finds its threads, and lessons its lazy chunks', async () => {
    const plan = { measure: 'calm', trials: 2, across: { name: 'nodes', values: [2, 3] } }
    writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan))
    expect(JSON.parse(await command('sweep', 'plan.json', '--jobs', '2'))).toMatchObject({ plan })
    expect(await command('lessons', 'gift')).toMatch(/^::/)
  })

  detailTest("simulate gives the checkout's report in Node, and bundled in a browser", async () => {
    const program = `import { simulate } from 'gossip-playground'
      globalThis.report = JSON.stringify(simulate(${JSON.stringify(SCENARIO)}, { rounds: 20 }))
      console.log(globalThis.report)`
    writeFileSync(join(folder, 'main.js'), program)
    expect(JSON.parse(await run(folder, process.execPath, 'main.js'))).toEqual(expected)

    const lib = { entry: 'main.js', formats: ['iife' as const], name: 'main' }
    const [bundle] = (await build({
      root: folder,
      configFile: false,
      logLevel: 'warn',
      build: { write: false, lib },
    })) as [Rolldown.RolldownOutput]
    const page = await openBrowser()
    await page.addScriptTag({ content: bundle.output[0].code })
    expect(JSON.parse(await page.evaluate('globalThis.report'))).toEqual(expected)
  })

  test('its types check a program', async () => {
    const program = `import { createSimulation, type RunReport, registerProtocol, simulate } from 'gossip-playground'
      import 'gossip-playground/element'
      export const report: RunReport = simulate(createSimulation().scenario, { rounds: 1 })
      export const digest: Promise<string> = document.createElement('gossip-playground').digest()
      registerProtocol({
        name: 'quiet',
        params: { limit: 3 },
        start: () => ({ count: 0 }),
        onRound(state, node) { state.count += node.params.limit },
        onMessage() {},
        members: ({ count }) => [{ belief: 'live', timestamp: count }],
      })
      // @ts-expect-error
      simulate({ nodes: 'three' })`
    writeFileSync(join(folder, 'check.ts'), program)
    const options = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'es2022', 'check.ts']
    const errors = await run(
      folder,
      process.execPath,
      inProject('node_modules/typescript/bin/tsc'),
      ...options,
    ).catch((error) => error.stdout || error.message)
    expect(errors).toBe('')
  })

  test("serve is the default, and its page computes the checkout's digest", async () => {
    const server = spawn(process.execPath, [join(installed, 'lib/cli.js'), '--port', '0'], { cwd: folder })
    onTestFinished(() => void server.kill())
    let url = ''
    for await (url of createInterface(server.stdout)) if (url.startsWith('http')) break
    const page = await openBrowser()
    const response = await page.goto(url)
    expect(response?.headers()['content-security-policy']).toBe(PAGE_POLICY)
    await page.getByRole('tab').first().waitFor()
    const digest = await page.evaluate(async (scenario) => {
      await window.playground.load(scenario)
      await window.playground.step(20)
      return window.playground.digest()
    }, SCENARIO)
    expect(digest).toBe(expected.digest)
  })
})
