import { expect, test } from 'vitest'
import { bundleCli } from '../../scripts/cli/run-from-checkout.mjs'
import { createSimulation, simulate } from '../../src/index.ts'
import { submission } from '../features/lab/grading/submissions.ts'
import { slowTest } from '../support/cases.ts'
import { cli } from '../support/cli.ts'

const SYNTAX_ERROR = { protocol: 'timestamps', nodes: 5, code: { text: 'function onRound( {' } }
const CRASHING = {
  protocol: 'own',
  nodes: 4,
  code: { text: submission('first-crash'), declares: { messages: ['push'] } },
}

test.each([
  ['declares', { code: { text: 'let memberList = {}' } }],
  ['code', {}],
])('a protocol of one’s own without %s is told that it is missing', async (key, rest) => {
  const { stderr } = await cli('check -', { stdin: JSON.stringify({ protocol: 'own', ...rest }) })
  expect(stderr).toContain(`"${key}" is missing`)
})

test('check refuses a script that does not compile, with its line', async () => {
  expect(await cli('check -', { stdin: JSON.stringify(SYNTAX_ERROR) })).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringMatching(/The script does not compile\. Line 1: \w/),
  })
  expect((await cli('check -', { stdin: JSON.stringify(CRASHING) })).code).toBe(0)
})

test('run still succeeds, and adds the line and the message', async () => {
  const { code, stdout } = await cli('run -', { stdin: JSON.stringify(SYNTAX_ERROR) })
  const { killed, scriptErrors } = JSON.parse(stdout)
  expect([code, killed[0].reason]).toEqual([0, 'crashed'])
  expect(scriptErrors[0]).toEqual({
    node: 0,
    round: killed[0].killedRound,
    line: 1,
    message: expect.stringMatching(/^Line 1: \w/),
  })
})

test('run --no-trace reports the same errors', async () => {
  const { stdout } = await cli('run --no-trace -', { stdin: JSON.stringify(CRASHING) })
  expect(JSON.parse(stdout).scriptErrors).toEqual(simulate(CRASHING).scriptErrors)
})

test('the library reports every crash, earliest first', () => {
  const report = simulate(CRASHING, { rounds: 12 })
  expect(report.scriptErrors?.map(({ node, line }) => `n${node}:${line}`)).toEqual([
    'n1:8',
    'n0:9',
    'n2:9',
    'n3:9',
  ])
  expect(report.scriptErrors?.map(({ round }) => round)).toEqual(
    report.killed.map(({ killedRound }) => killedRound),
  )
  const simulation = createSimulation(CRASHING)
  expect(simulation.report()).not.toHaveProperty('scriptErrors')
  simulation.step(12)
  expect(simulation.report()).toEqual(report)
})

slowTest('threads report the same errors', async () => {
  const { stdout } = await cli('run --rounds 12 --shards 2 -', {
    stdin: JSON.stringify(CRASHING),
    workerFile: await bundleCli(),
  })
  expect(JSON.parse(stdout)).toEqual(simulate(CRASHING, { rounds: 12 }))
})
