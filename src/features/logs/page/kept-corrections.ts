/** Keeps the user's corrections through a reload, which forgets the logs themselves. */
import { typedWork } from '../../../session/storage/typed-work.ts'
import { digestOfText } from '../../../sim/core/records/digest.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import type { Corrections } from '../incident.ts'

/** Log files, or else the incident from a file. */
interface Input {
  readonly files: readonly File[]
  readonly saved?: Incident
}

interface Kept extends Omit<Corrections, 'writers' | 'offsetsMs' | 'zones'> {
  readonly input: string
  readonly writers?: [string, string][]
  readonly offsetsMs?: [string, number][]
  readonly zones?: [string, number][]
}

export interface KeptCorrections {
  /** Returns the corrections that this input had before the reload, but only once. Opening it again starts over. */
  take(input: Input): Corrections
  keep(input: Input, corrections: Corrections): void
}

export function createKeptCorrections(): KeptCorrections {
  const place = typedWork<Kept>('log corrections')
  let beforeReload = place.read()
  return {
    take(input) {
      if (beforeReload?.input !== digestOf(input)) return {}
      const { input: _, writers, offsetsMs, zones, ...rest } = beforeReload
      beforeReload = undefined
      return {
        ...rest,
        writers: writers && new Map(writers),
        offsetsMs: offsetsMs && new Map(offsetsMs),
        zones: zones && new Map(zones),
      }
    },
    keep(input, { writers, offsetsMs, zones, ...rest }) {
      place.write({
        ...rest,
        input: digestOf(input),
        writers: writers && [...writers],
        offsetsMs: offsetsMs && [...offsetsMs],
        zones: zones && [...zones],
      })
    },
  }
}

function digestOf({ files, saved }: Input): string {
  const sizes = files.map(({ name, size }) => `${name} ${size}`).toSorted()
  return digestOfText(JSON.stringify(saved ? [saved.members, saved.events[0]] : sizes))
}
