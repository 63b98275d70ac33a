import { describe, expect, test } from 'vitest'
import { jsonLines } from '../../../src/session/exports/json-lines.ts'
import { memberLists } from '../../../src/session/exports/member-lists.ts'
import type { Frame } from '../../../src/sim/trace/frame.ts'
import { openSmallRun } from '../../support/small-run.ts'

describe('an export', () => {
  test('is the header followed by each round', async () => {
    const { run } = openSmallRun()
    await run.player.seek(30)
    const scribe = { head: 'top', round: (_words: Uint32Array, frame: Frame) => String(frame.tick) }
    const plain = { name: 'plain', extension: 'txt', mime: 'text/plain', open: () => scribe }
    expect(await run.export(plain)).toEqual(['top', '10', '20', '30'])
  })

  test('ends at the cursor, also within a round', async () => {
    const { run } = openSmallRun()
    await run.player.seek(60)
    await run.player.seek(33)
    const ticks = (await run.export(jsonLines))
      .join('')
      .trimEnd()
      .split('\n')
      .flatMap((line) => (JSON.parse(line) as { tick?: number }).tick ?? [])
    expect(Math.max(...ticks)).toBeLessThan(33)
    expect(Math.max(...ticks)).toBeGreaterThanOrEqual(30)
    const last = (await run.export(memberLists)).join('').trimEnd().split('\n').at(-1)?.split(',')
    expect(last?.slice(0, 2)).toEqual(['4', '825'])
  })
})
