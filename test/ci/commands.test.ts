import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { isFresh } from '../../scripts/project.mjs'
import { hasNativeCode, isComplete } from '../../scripts/setup/install-packages.mjs'

describe('the packages count as installed', () => {
  const wanted = { '': {}, 'node_modules/a': { version: '1.0.0' } }

  test('only if every one is present at the required version', () => {
    expect(isComplete(wanted, { 'node_modules/a': { version: '1.0.0' } })).toBe(true)
    expect(isComplete(wanted, { 'node_modules/a': { version: '1.0.1' } })).toBe(false)
    expect(isComplete(wanted, {})).toBe(false)
  })

  test('if an optional one is missing, but not if it has the wrong version', () => {
    const optional = { 'node_modules/a': { version: '1.0.0', optional: true } }
    expect(isComplete(optional, {})).toBe(true)
    expect(isComplete(optional, { 'node_modules/a': { version: '0.9.0' } })).toBe(false)
  })

  test.each([
    ['linux', ['gnu'], true],
    ['linux', ['musl'], true],
    ['linux', [], false],
    ['darwin', ['gnu'], false],
    ['darwin', ['mac'], true],
    ['aix', [], true],
  ])('on %s with the native builds %j: %s', (platform, builds, fits) => {
    const native = {
      'node_modules/a': { optionalDependencies: { gnu: '1', musl: '1', mac: '1' } },
      'node_modules/gnu': { os: ['linux'], cpu: ['x64'] },
      'node_modules/musl': { os: ['linux'], cpu: ['x64'] },
      'node_modules/mac': { os: ['darwin'], cpu: ['x64'] },
    }
    const present = Object.fromEntries(builds.map((name) => [`node_modules/${name}`, {}]))
    expect(hasNativeCode(native, present, { platform, arch: 'x64' })).toBe(fits)
  })
})

describe('an artifact is rebuilt', () => {
  let folder = ''
  // On Windows the folder may be on another drive, which no relative path reaches.
  const path = (name: string) => join(folder, name)
  const date = (name: string, second: number) => utimesSync(join(folder, name), second, second)
  const fresh = () => isFresh(path('product'), [path('sources')])

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'fresh-'))
    mkdirSync(join(folder, 'sources/deep'), { recursive: true })
    for (const name of ['product', 'sources/deep/a', 'sources/deep/b']) writeFileSync(join(folder, name), '')
    for (const name of ['sources/deep/a', 'sources/deep/b', 'sources/deep', 'sources']) date(name, 100)
    date('product', 200)
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  test('not if nothing has changed', () => expect(fresh()).toBe(true))

  test('if it is missing', () => {
    rmSync(join(folder, 'product'))
    expect(fresh()).toBe(false)
  })

  test('if a source is newer', () => {
    date('sources/deep/a', 300)
    expect(fresh()).toBe(false)
  })

  test('if a source was deleted', () => {
    rmSync(join(folder, 'sources/deep/a'))
    expect(fresh()).toBe(false)
  })
})
