/** A client's writes and deletes. A node that is down or paused does not take them. */
import { type Fault, fault, NODE_FIELD } from '../core/actions/fault.ts'
import { KEYS, MAX_VALUE } from '../core/members/node-table.ts'
import { choice, number } from '../core/parameters/parameter.ts'

const KEY = choice('key', KEYS, { default: 'a' })

export const DATA_FAULTS: readonly Fault[] = [
  fault({
    kind: 'write',
    targetKind: 'node',
    table: 'keys',
    fields: [NODE_FIELD, KEY, number('value', { unit: 'count', default: 2, minimum: 0, maximum: MAX_VALUE })],
    category: 'process',
    change: ({ node, key, value }) => ({ does: 'write', node, key: KEYS.indexOf(key), value }),
  }),
  fault({
    kind: 'delete',
    targetKind: 'node',
    table: 'keys',
    fields: [NODE_FIELD, KEY],
    category: 'process',
    change: ({ node, key }) => ({ does: 'write', node, key: KEYS.indexOf(key), value: null }),
  }),
]
