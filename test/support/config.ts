import { type Config, readConfig } from '../../src/features/experiments/config/read.ts'

/** Reads a text as someone does who runs Loki, and says so when the advisor asks whether it is Loki or Tempo. */
export function readAsLokiIfAsked(text: string, chosenId?: string): Config {
  const config = readConfig(text, chosenId)
  return config.errors.some(({ code }) => code === 'unnamed-memberlist') ? readConfig(text, 'loki') : config
}
