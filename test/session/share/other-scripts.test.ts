/** What is sent to others holds no script but the one on the screen. */
import { expect, test } from 'vitest'
import { EXPORTS } from '../../../src/session/exports/registry.ts'
import { readLink } from '../../../src/session/share/link.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { STARTER_SCRIPT } from '../../../src/sim/script/templates.ts'
import { openFile, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const openRun = () =>
  openLocalRun(scenarioOf({ nodes: 3 }), { startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY) })

const scripted = (comment) => ({
  protocol: 'own',
  nodes: 3,
  code: { text: `// ${comment}\n${STARTER_SCRIPT}`, declares: {} },
})

/** Acts in the past, which starts a branch. */
async function branchOff(run, node) {
  await run.player.seek(40)
  await run.act({ at: 20, kind: 'kill', node })
}

async function runWithEarlierScript() {
  const run = openRun()
  await branchOff(run, 0)
  await run.load(scripted('private'))
  await branchOff(run, 1)
  await run.load(scripted('public'))
  await branchOff(run, 2)
  return run
}

const outline = (run) =>
  run.saved().branches.map(({ parent, cause, scenario }) => [parent, cause?.node, scenario.protocol])

test('a file keeps the branches that have the shown script or none, and the page keeps all', async () => {
  const run = await runWithEarlierScript()
  const text = run.fileText().value
  expect(text).not.toContain('private')
  expect(outline(run)).toHaveLength(6)

  const opened = openRun()
  await openFile(opened, text)
  expect(outline(opened)).toEqual([
    [null, undefined, 'timestamps'],
    [0, 0, 'timestamps'],
    [null, undefined, 'own'],
    [2, 2, 'own'],
  ])
  expect(opened.store.get()).toMatchObject({ branch: 3, error: null, scenario: run.store.get().scenario })
})

test('a file of a built-in protocol holds no script', async () => {
  const run = await runWithEarlierScript()
  await run.switchBranch(1)
  expect(run.fileText().value).not.toMatch(/private|public/)
  expect(JSON.parse(run.fileText().value)).toMatchObject({ take: 1, takes: [{ id: 0 }, { id: 1 }] })
})

test('a link and the exports hold no earlier script', async () => {
  const run = await runWithEarlierScript()
  const link = JSON.stringify(readLink(run.fragment().value))
  expect(link).toContain('public')
  expect(link).not.toContain('private')
  for (const format of EXPORTS)
    expect((await run.export(format)).join(''), format.name).not.toContain('private')
})
