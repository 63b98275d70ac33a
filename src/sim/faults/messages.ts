/** Faults on one in-flight message, identified by its sender and sequence number. */
import { type Fault, fault, memberField } from '../core/actions/fault.ts'
import { number } from '../core/parameters/parameter.ts'
import { ticksField } from './links.ts'

const MESSAGE_FIELDS = [
  memberField('from'),
  number('seq', { unit: 'message', default: 0, minimum: 0, maximum: 4294967295 }),
]

export const MESSAGE_FAULTS: readonly Fault[] = [
  fault({
    kind: 'drop',
    targetKind: 'message',
    fields: MESSAGE_FIELDS,
    category: 'message',
    touch: ({ from, seq }) => ({ does: 'drop', from, seq }),
  }),
  fault({
    kind: 'delay',
    targetKind: 'message',
    fields: [...MESSAGE_FIELDS, ticksField('ticks', 20)],
    category: 'message',
    touch: ({ from, seq, ticks }) => ({ does: 'delay', from, seq, ticks }),
  }),
  // Delivers the message immediately.
  fault({
    kind: 'deliver',
    targetKind: 'message',
    fields: MESSAGE_FIELDS,
    category: 'message',
    touch: ({ from, seq }) => ({ does: 'deliver', from, seq }),
  }),
  // The copy arrives `ticks` later.
  fault({
    kind: 'duplicate',
    targetKind: 'message',
    fields: [...MESSAGE_FIELDS, ticksField('ticks', 5, 0)],
    category: 'message',
    touch: ({ from, seq, ticks }) => ({ does: 'duplicate', from, seq, ticks }),
  }),
  // Flips one bit of the subject's stamp.
  fault({
    kind: 'flip',
    targetKind: 'message',
    fields: [
      ...MESSAGE_FIELDS,
      memberField('subject'),
      number('bit', { unit: 'bit', default: 16, minimum: 0, maximum: 40 }),
    ],
    category: 'message',
    touch: ({ from, seq, subject, bit }) => ({ does: 'flip', from, seq, subject, bit }),
  }),
]
