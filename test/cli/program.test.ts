import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { inProject, root } from '../../scripts/project.mjs'
import type { Context } from '../../src/cli/context.ts'
import { createProgram } from '../../src/cli/program.ts'
import { slowTest } from '../support/cases.ts'
import { cli } from '../support/cli.ts'

const commands = createProgram({} as Context).commands.map((command) => command.name())

describe('help', () => {
  test.each(['--help', '-h', 'help'])('%s lists every command', async (flag) => {
    const { stdout, stderr, code } = await cli(flag)
    expect([stderr, code]).toEqual(['', 0])
    for (const name of commands) expect(stdout).toMatch(new RegExp(`^  ${name} `, 'm'))
  })

  test.each(commands)('%s has its own help, with an example that uses only its options', async (name) => {
    const { stdout, code } = await cli([name, '-h'])
    const [usage = '', examples = ''] = stdout.split(/^Examples?:$/m)
    expect(code).toBe(0)
    expect(usage).toContain(`Usage: gossip-playground ${name} `)
    expect(examples).toContain(`gossip-playground ${name} `)
    for (const flag of examples.match(/--[\w-]+/g) ?? []) expect(usage).toContain(`  ${flag} `)
  })

  test('--version prints the version of the package', async () => {
    const { version } = JSON.parse(readFileSync(inProject('package.json'), 'utf8'))
    expect(await cli('--version')).toEqual({ stdout: version, stderr: '', code: 0 })
  })
})

describe('a usage error exits with 2 and a message', () => {
  test.each([
    ['swep', "unknown command 'swep'\n(Did you mean sweep?)"],
    ['merge a.jsonl --cvs', "unknown option '--cvs'\n(Did you mean --csv?)"],
    ['--port 70000', '--port must be between 0 and 65535, not 70000.'],
    ['--prot 80', '(Did you mean --port?)'],
    ['lessons gift de', 'Allowed choices are en, zh.'],
    ['lessons gift --base example.org', 'It must be an address such as https://'],
    ['lessons qti', 'Allowed choices are gift.'],
    ['spread --fanout -1', '--fanout must be between 1 and 64, not -1.'],
    ['spread --fanout=1.5', '--fanout must be a whole number, not 1.5.'],
    ['spread --nodes 1000000000', '--nodes must be between 2 and 16384'],
    ['spread --nodes twelve', '--nodes must be a number.'],
    ['spread --nodes', "'--nodes <n>' argument missing"],
    ['spread --__proto__ 3', "unknown option '--__proto__'"],
    ['spread --exchange shout', '--exchange must be one of: push, pull, push-pull.'],
    ['spread --snapshot=yes', '--snapshot must be true or false.'],
    ['spread 12', "too many arguments for 'spread'"],
    ['stale --tfail-rounds 0', '--tfail-rounds must be between 1 and'],
    ['run', "missing required argument 'scenario'"],
    ['run nothing.json', 'Cannot read nothing.json: no such file or directory.'],
    ['run - --rounds 0', '--rounds must be between 1 and'],
    ['sweep plan.json --shard 3/2', '--shard must be a part and a total such as 2/8'],
    ['decode', "missing required argument 'capture'"],
    ['join', "missing required argument 'host:port'"],
    ['join 7946', '"7946" is not an address'],
    ['join 127.0.0.1:0', '"127.0.0.1:0" is not an address'],
    ['join 127.0.0.1:70000', '"127.0.0.1:70000" is not an address'],
    ['join 127.0.0.1:1 127.0.0.1:2', "too many arguments for 'join'"],
    ['join 127.0.0.1:1 --bind 7960', '"7960" is not an address'],
    ['join 127.0.0.1:1 --name a\u001bb', '--name must be 1 to 128 bytes'],
    ['join 127.0.0.1:1 --encrypt c2hvcnQ=', '--encrypt must be a key of 16, 24 or 32 bytes'],
    [`join 127.0.0.1:1 --label ${'a'.repeat(256)}`, '--label must be at most 255 bytes'],
    [`join 127.0.0.1:1 --name ${'a'.repeat(129)}`, '--name must be 1 to 128 bytes'],
    ['join 127.0.0.1:1 --name', "'--name <name>' argument missing"],
    ['join 127.0.0.1:1 --profile moon', '--profile must be one of: lan, wan, local.'],
    ['join 127.0.0.1:1 --nmae x', '(Did you mean --name?)'],
    ['join 127.0.0.1:1 --json=yes', "unknown option '--json=yes'"],
  ])('%s', async (line, sentence) => {
    expect(await cli(line)).toEqual({ stdout: '', stderr: expect.stringContaining(sentence), code: 2 })
  })

  test.each([
    ['{\n', 'standard input: line 2, column 1: The text ends too early.'],
    ['[]', 'A scenario must be an object'],
    ['{"nodes":1000000000}', 'nodes must be between 1 and 10000, not 1000000000.'],
    ['{"nodes":5000,"protocol":"phi"}', 'This protocol runs with at most 4096 nodes.'],
    ['{"params":{"__proto__":3}}', 'There is no parameter called "__proto__".'],
  ])('the scenario %j', async (stdin, sentence) => {
    const result = await cli('run -', { stdin })
    expect(result).toEqual({ stdout: '', stderr: expect.stringContaining(sentence), code: 2 })
    expect(result.stderr).not.toContain('\n')
  })
})

test('the same seed gives the same report, and another seed another', async () => {
  const spread = async (seed: string) => (await cli(`spread --nodes 5 --trials 20 ${seed}`)).stdout
  expect(await spread('--seed 3')).toBe(await spread('--seed=3'))
  expect(await spread('--seed 3')).not.toBe(await spread('--seed 4'))
})

slowTest(
  "npm run lab reads from the caller's folder, and not from the project root",
  () => {
    const caller = mkdtempSync(join(tmpdir(), 'caller-'))
    onTestFinished(() => rmSync(caller, { recursive: true }))
    writeFileSync(join(caller, 'scenario.json'), '{ "nodes": 3 }')
    // The environment that npm sets up for a script.
    const env = { ...process.env, INIT_CWD: caller, npm_lifecycle_event: 'lab' }
    const run = (path: string) =>
      execFileSync(process.execPath, ['scripts/cli/any-command.mjs', 'run', path], {
        cwd: root,
        env,
        stdio: 'pipe',
      })
    expect(JSON.parse(String(run('scenario.json')))).toMatchObject({ nodes: 3 })
    expect(() => run('package.json')).toThrow(/package\.json.*(no such file|not found|does not exist)/i)
  },
  60_000,
)
