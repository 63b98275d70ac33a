/** The label of an action matches what the action does. */
import { expect, test } from 'vitest'
import { enLazy } from '../../src/locales/en-lazy.ts'
import { actionLabel } from '../../src/locales/label.ts'
import { zhLazy } from '../../src/locales/zh-lazy.ts'

const PACE = { roundMs: 250, ticksPerRound: 250 }

test('the label of a cut names the transport if only one is cut', () => {
  const cut = (transport: string) => ({ at: 0, kind: 'cut', from: 0, to: 1, transport })
  const said = (t: typeof enLazy, transport: string) => actionLabel(t.faultMessages, cut(transport), PACE)
  expect(['both', 'datagrams', 'streams'].map((one) => said(enLazy, one))).toEqual([
    'Cut n0 – n1',
    'Cut n0 – n1 (UDP only)',
    'Cut n0 – n1 (TCP only)',
  ])
  expect(said(zhLazy, 'datagrams')).toBe('切断 n0 – n1（仅 UDP）')
})
