/** Wraps node tables in the `MemberLists` interface, so that the views can draw them like member lists. */
import { ABSENT, UNKNOWN } from '../../../sim/core/members/belief.ts'
import { MAX_CELLS } from '../../../sim/core/members/node-table.ts'
import type { MemberLists } from '../../lists/member-lists.ts'
import { describeNodeState } from '../../simulated/actual-state.ts'
import { NO_VERDICTS } from '../../verdicts.ts'
import type { TablePresenter, TableSource } from './presenter.ts'

export function tableLists({ run, frame, t }: TableSource, presenter: TablePresenter): MemberLists {
  const { rowNames } = presenter
  return {
    frame,
    headings: { value: '', detail: null, state: '' },
    members: [...rowNames.keys()],
    capacity: null,
    title: t.tables.of,
    isNew: () => false,
    drains: false,
    hasNotes: false,
    belief: () => UNKNOWN,
    left: () => null,
    checkVerdict: NO_VERDICTS,
    stamp: () => ABSENT,
    ageMs: null,
    rule: null,
    remark: () => '',
    covers: () => false,
    wholeList: () => null,
    inWords(node, row) {
      const { value, detail } = presenter.row(node, row)
      return detail ? `${value} @${detail}` : value
    },
    stampText: String,
    stateText: () => '',
    summary: () => ({ number: '', evidence: [], timer: [] }),
    row(node, member) {
      const { value, detail } = presenter.row(node, member)
      return { member, belief: UNKNOWN, value, detail, state: '', left: null, leftMs: null, brief: value }
    },
    table: {
      ...presenter,
      messageRows(receiver, entries) {
        const cells = Array.from({ length: MAX_CELLS }, () => ABSENT)
        for (const { member, stamp } of entries) cells[member] = stamp
        return presenter.messageRows(receiver, cells)
      },
      describeNode(node) {
        const rows = rowNames.map((name, row) => [name, presenter.row(node, row).inWords] as const)
        return t.tables.node(node, describeNodeState(run, node, t), frame.up[node] === 1 ? rows : [])
      },
    },
  }
}
