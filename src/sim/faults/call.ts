/** Declares the `call` action. Its effect is in core/chosen-calls.ts. */
import { type Fault, fault, memberField, NODE_FIELD } from '../core/actions/fault.ts'
import { onOrOff } from '../core/parameters/parameter.ts'

export const CALL: Fault = fault({
  kind: 'call',
  targetKind: 'node',
  fields: [NODE_FIELD, memberField('to'), onOrOff('only', { default: false })],
  apart: ['to', 'node'],
  category: 'choice',
})
