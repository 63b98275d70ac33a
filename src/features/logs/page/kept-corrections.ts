/** Keeps the user's corrections through a reload, which forgets the logs themselves. */
import type { Page } from '../../../app/page.ts'
import { typedWork } from '../../../session/storage/typed-work.ts'
import { digestOfText } from '../../../sim/core/records/digest.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import type { Corrections } from '../incident.ts'

interface Kept extends Omit<Corrections, 'writers' | 'offsetsMs' | 'zones'> {
  readonly writers?: [string, string][]
  readonly offsetsMs?: [string, number][]
  readonly zones?: [string, number][]
}

/** A log's first lines have its times, so they tell it from another of the same name and size. */
const HEAD_BYTES = 2048

export async function keyOfFiles(files: readonly File[]): Promise<string> {
  const heads = files.map(
    async (file) => `${file.name} ${file.size} ${await file.slice(0, HEAD_BYTES).text()}`,
  )
  return digestOfText((await Promise.all(heads)).toSorted().join())
}

export function keyOfIncident({ members, events }: Incident): string {
  return digestOfText(JSON.stringify([members, events[0]]))
}

const placeOf = (key: string) => typedWork<Kept>(`log corrections ${key}`)

const createOpenedKeys = (): Set<string> => new Set()

/** Returns the corrections that these logs had before the reload, but only once. Opening them again starts over. */
export function takeCorrections(page: Page, key: string): Corrections {
  const opened = page.feature(createOpenedKeys)
  const { writers, offsetsMs, zones, ...rest } = (opened.has(key) ? undefined : placeOf(key).read()) ?? {}
  opened.add(key)
  return {
    ...rest,
    ...(writers && { writers: new Map(writers) }),
    ...(offsetsMs && { offsetsMs: new Map(offsetsMs) }),
    ...(zones && { zones: new Map(zones) }),
  }
}

export function keepCorrections(key: string, { writers, offsetsMs, zones, ...rest }: Corrections): void {
  placeOf(key).write({
    ...rest,
    writers: writers && [...writers],
    offsetsMs: offsetsMs && [...offsetsMs],
    zones: zones && [...zones],
  })
}
