import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { minVersion, satisfies, subset } from 'semver'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { inProject } from '../../scripts/project.mjs'

const read = (path: string) => readFileSync(inProject(path), 'utf8')
const stated = JSON.parse(read('package.json')).engines.node
const { '': _, ...packages } = JSON.parse(read('package-lock.json')).packages
const VERSIONS = ['18.20.0', '20.19.0', '22.13.0', '24.0.0', '25.9.0', '26.0.0', '27.0.0']

test('every package supports the whole stated range', () => {
  const narrower = Object.keys(packages).filter(
    (path) => !subset(stated, packages[path].engines?.node ?? '*'),
  )
  expect(narrower).toEqual([])
})

test.each(VERSIONS)('Node %s is stopped exactly if it is outside the stated range', (node) => {
  const output: unknown[] = []
  const note = (value: unknown) => output.push(value)
  runInNewContext(read('scripts/setup/check-node-version.mjs'), {
    process: { versions: { node }, exit: note },
    console: { error: note },
  })
  expect(output).toEqual(satisfies(node, stated) ? [] : [expect.stringContaining(`this is Node ${node}`), 1])
})

test('the workflow tests the oldest supported Node and the newest release', () => {
  const { matrix } = parse(read('.github/workflows/test.yml')).jobs.test.strategy
  expect(matrix.node).toEqual([minVersion(stated).major, 'latest'])
})

test('the workflow installs the package with the oldest npm in the manual, and with the newest', () => {
  const { strategy, steps } = parse(read('.github/workflows/test.yml')).jobs.package
  const oldest = Number(/npm (\d+) or later/.exec(read('docs/cli.md'))?.[1])
  expect(strategy.matrix.include.map(({ npm }) => npm)).toEqual([oldest, 'latest'])
  expect(steps.at(-1).run).toContain('test/package')
})

test('the published page is built on a Node that the workflow tests', () => {
  const { steps } = parse(read('.github/workflows/pages.yml')).jobs.build
  expect(steps.find(({ uses }) => uses?.startsWith('actions/setup-node')).with['node-version']).toBe(
    minVersion(stated).major,
  )
})
