/** What the page and the worker that reads a configuration exchange. */
import { SYSTEMS } from '../advisor/systems.ts'
import type { Config } from '../config/read.ts'

export type ReaderCalls = { read(text: string, chosenId?: string): string }

/** Systems and settings are compared by identity, which a copy would lose. So their index here stands for them. */
const SHARED: readonly object[] = SYSTEMS.flatMap((system) => [system, ...system.settings])
const isShared = (key: string): boolean => key === 'system' || key === 'setting'

export function packConfig(config: Config): string {
  return JSON.stringify(config, (key, value) => (isShared(key) ? SHARED.indexOf(value) : value))
}

export function unpackConfig(packed: string): Config {
  return JSON.parse(packed, (key, value) => (isShared(key) ? SHARED[value] : value))
}
