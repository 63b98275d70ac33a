/** The challenge registry. */
import type { Challenge } from '../challenge.ts'
import { last } from './dissemination.ts'
import { buried, liar, lifeguard, quarrel } from './false-positives.ts'
import { parted, reunion, undead } from './recovery.ts'
import { lossy, thrifty } from './tuning.ts'

/** All challenges, easiest first. */
export const CHALLENGES: readonly Challenge[] = [
  liar,
  buried,
  last,
  quarrel,
  undead,
  parted,
  reunion,
  lifeguard,
  lossy,
  thrifty,
]
