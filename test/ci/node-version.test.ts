import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { minVersion, satisfies } from 'semver'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { inProject } from '../../scripts/project.mjs'

const read = (path: string) => readFileSync(inProject(path), 'utf8')
const stated = JSON.parse(read('package.json')).engines.node
const { '': _, ...packages } = JSON.parse(read('package-lock.json')).packages
const VERSIONS = '18.20 20.18 20.19 21.7 22.11 22.12 22.13 23.11 24.0 25.0 26.0'
  .split(' ')
  .map((minor) => `${minor}.0`)

test.each(VERSIONS)('Node %s is in the stated range exactly if every package supports it', (node) => {
  const isSupported = Object.values(packages).every(({ engines }) => satisfies(node, engines?.node ?? '*'))
  expect(satisfies(node, stated)).toBe(isSupported)
})

test.each(VERSIONS)('Node %s is stopped exactly if the bundler cannot run on it', (node) => {
  const output: unknown[] = []
  const note = (value: unknown) => output.push(value)
  runInNewContext(read('scripts/setup/check-node-version.mjs'), {
    process: { versions: { node }, exit: note },
    console: { error: note },
  })
  const canBuild = satisfies(node, packages['node_modules/rolldown'].engines.node)
  expect(output).toEqual(canBuild ? [] : [expect.stringContaining(`this is Node ${node}`), 1])
})

test('the workflow tests the oldest supported Node, the newest LTS and the newest release', () => {
  const { matrix } = parse(read('.github/workflows/test.yml')).jobs.test.strategy
  expect(matrix.node).toEqual([minVersion(stated).major, 'lts/*', 'latest'])
})

test('the workflow installs the package with the oldest npm in the manual, and with the newest', () => {
  const { strategy, steps } = parse(read('.github/workflows/test.yml')).jobs.package
  const oldest = Number(/npm (\d+) or later/.exec(read('docs/cli.md'))?.[1])
  expect(strategy.matrix.include.map(({ npm }) => npm)).toEqual([oldest, 'latest'])
  expect(steps.at(-1).run).toContain('test/package')
})

test('the published page is built on the newest LTS', () => {
  const { steps } = parse(read('.github/workflows/pages.yml')).jobs.build
  expect(steps.find(({ uses }) => uses?.startsWith('actions/setup-node')).with['node-version']).toBe('lts/*')
})
