/** The fault registry. */
import type { Fault } from '../core/actions/fault.ts'
import { CALL } from './call.ts'
import { CLOCK_FAULTS } from './clocks.ts'
import { DATA_FAULTS } from './data.ts'
import { LINK_FAULTS } from './links.ts'
import { MESSAGE_FAULTS } from './messages.ts'
import { NETWORK_FAULTS } from './network.ts'
import { PROCESS_FAULTS } from './process.ts'

export const FAULTS: readonly Fault[] = [
  ...PROCESS_FAULTS,
  ...CLOCK_FAULTS,
  ...LINK_FAULTS,
  ...NETWORK_FAULTS,
  ...MESSAGE_FAULTS,
  ...DATA_FAULTS,
  CALL,
]
