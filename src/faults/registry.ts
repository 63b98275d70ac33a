import type { Fault } from '../core/fault.ts'
import { CLOCKS } from './clocks.ts'
import { LINKS } from './links.ts'
import { LIVES } from './lives.ts'
import { MESSAGES } from './messages.ts'
import { NETWORK } from './network.ts'

/** The fault registry. */
export const FAULTS: readonly Fault[] = [...LIVES, ...CLOCKS, ...LINKS, ...NETWORK, ...MESSAGES]
