/** The label of an action matches what the action does. */
import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { actionLabel } from '../../src/locales/label.ts'
import { zh } from '../../src/locales/zh.ts'

const PACE = { roundMs: 250, ticksPerRound: 250 }

test('the label of a cut names the transport if only one is cut', () => {
  const cut = (transport: string) => ({ at: 0, kind: 'cut', from: 0, to: 1, transport })
  const said = (t: typeof en, transport: string) => actionLabel(t.faultMessages, cut(transport), PACE)
  expect(['both', 'datagrams', 'streams'].map((one) => said(en, one))).toEqual([
    'Cut n0 – n1',
    'Cut n0 – n1 (UDP only)',
    'Cut n0 – n1 (TCP only)',
  ])
  expect(said(zh, 'datagrams')).toBe('切断 n0 – n1（仅 UDP）')
})
