/** What the page says about a run whose messages multiply. */
import type { Messages } from '../locales/index.ts'
import { runsOriginalRule } from '../session/script/original-rule.ts'
import type { Run } from '../session/session.ts'
import { type RoundStats, roundStatsBefore } from '../sim/trace/queries/round-stats.ts'

/** Another script's flood may end by itself, so it counts as a storm only once it has reached the limit. */
export function isStorm(run: Run | null): boolean {
  if (!run?.schedule.scenario.code) return false
  return runsOriginalRule(run.schedule.scenario) || run.player.storm !== null
}

/** Returns the whole rounds before the cursor. */
export function stormRounds({ trace, frame }: Run): readonly RoundStats[] {
  return roundStatsBefore(trace, Math.floor(frame.tick / trace.ticksPerRound))
}

/** Compares the last round with push gossip, in which each node sends one message. Null without a storm. */
export function describeStorm(run: Run, t: Messages): string | null {
  const last = isStorm(run) && stormRounds(run).at(-1)
  return last ? t.spread.storm.sent(last.messages, last.up) : null
}
