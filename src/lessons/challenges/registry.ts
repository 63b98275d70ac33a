/** The challenge registry. */
import type { Challenge } from '../challenge.ts'
import { buried } from './buried.ts'
import { last } from './last.ts'
import { liar } from './liar.ts'
import { lifeguard } from './lifeguard.ts'
import { lossy } from './lossy.ts'
import { parted } from './parted.ts'
import { quarrel } from './quarrel.ts'
import { reunion } from './reunion.ts'
import { thrifty } from './thrifty.ts'
import { undead } from './undead.ts'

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
