import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { reservePort } from '../../support/ports.ts'
import { ALERTMANAGER, type Manager, startManager } from './support/alertmanager.ts'
import { endAll, joinThrough, type Line, type Ours, sleep, soon, suspicions } from './support/processes.ts'
import { withoutStalls } from './support/stalls.ts'

const QUIET_S = 10

describe.skipIf(ALERTMANAGER === undefined)('two Alertmanagers and two of our nodes', () => {
  let managers: Manager[] = []
  let ours: Ours[] = []
  const liveOf = ({ beliefs }: Ours) => Object.values(beliefs).filter((belief) => belief === 'live').length

  /** Waits until every member knows every other. */
  const whole = () =>
    soon(async () => {
      for (const node of ours) expect(liveOf(node)).toBe(3)
      for (const manager of managers) expect(await manager.peers()).toHaveLength(4)
    }, 60)

  beforeAll(async () => {
    const first = await startManager('m1')
    await soon(async () => expect(await first.peers()).toHaveLength(1))
    managers = [first, await startManager('m2', first)]
    for (const name of ['ts1', 'ts2']) {
      const port = await reservePort()
      ours = [...ours, joinThrough(first.port, name, port)]
    }
    await whole()
  })
  afterAll(endAll)

  test(`suspect no member for ${QUIET_S} s, using the first manager’s protocol versions`, async () => {
    const found = await withoutStalls(async () => {
      await whole()
      const fromMs = performance.now()
      await sleep(QUIET_S)
      const complains = ({ atMs, text }: Line) =>
        atMs >= fromMs && /level=(warn|error)|\[ERR\]|Refuting/.test(text)
      return {
        ours: ours.flatMap((node) => suspicions(node, fromMs)),
        theirs: managers.flatMap(({ lines }) => lines.filter(complains)),
      }
    })
    expect(found).toEqual({ ours: [], theirs: [] })
    for (const manager of managers)
      expect(await manager.peers()).toEqual(expect.arrayContaining(['ts1', 'ts2']))
  })

  test('detect that one of our nodes leaves and that a manager is killed', async () => {
    const [leaver, stayer] = ours as [Ours, Ours]
    leaver.kill('SIGINT')
    await soon(async () => {
      expect(stayer.beliefs.ts1).toBe('removed')
      for (const manager of managers) expect(await manager.peers()).not.toContain('ts1')
    })
    managers.at(-1)?.kill('SIGKILL')
    await soon(() => {
      expect(Object.values(stayer.beliefs).filter((belief) => belief === 'dead')).toHaveLength(1)
    })
  })
})
