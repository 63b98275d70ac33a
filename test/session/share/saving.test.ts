import { describe, expect, test } from 'vitest'
import { openFile, stateOf } from '../../support/open-run.ts'
import { savedText } from '../../support/saved.ts'
import { openSmallRun } from '../../support/small-run.ts'

describe('opening a file', () => {
  test('does not check the digest if the user goes elsewhere', async () => {
    const { run } = openSmallRun()
    await run.player.seek(2000)
    const saved = savedText(run)
    const other = openSmallRun().run
    await other.player.step(1)
    // A cancelled seek has settled only some of its rounds.
    const opening = openFile(other, saved)
    const unwatch = other.player.store.watch(() => {
      if (stateOf(other).destinationTick !== 2000) return
      unwatch()
      void other.reset()
    })
    await opening
    expect(stateOf(other)).toMatchObject({ cursorTick: 0, error: null })
  })

  test('reports a digest mismatch', async () => {
    const { run } = openSmallRun()
    await run.player.seek(200)
    const forged = { ...JSON.parse(savedText(run)), digest: '0123456789abcdef' }
    await openFile(run, JSON.stringify(forged))
    expect(run.store.get().error?.code).toBe('other-digest')
  })

  test('from an older rules edition reports that the rules changed', async () => {
    const { run } = openSmallRun()
    await run.player.seek(200)
    const { rules: _, ...older } = { ...JSON.parse(savedText(run)), digest: '0123456789abcdef' }
    await openFile(run, JSON.stringify(older))
    expect(run.store.get().error?.code).toBe('other-rules')
  })
})

describe('a run that is too long for a file', () => {
  test('is not saved, and reports an error instead of writing an unreadable file', () => {
    const { run } = openSmallRun()
    run.rename(0, 'n'.repeat(20_000_000))
    const refused = { code: 'too-long-for-file', values: { maximum: 20_000_000 } }
    expect(run.fileText()).toEqual({ ok: false, error: refused })
    expect(run.store.get().error).toEqual(refused)
  })
})
