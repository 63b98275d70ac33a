/** Reads the visits of a run that 1.6.0 or an earlier release has stored for a reload. */
import { digestOfText } from '../sim/core/records/digest.ts'
import { scenarioKey } from '../sim/core/same-scenario.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { withoutLegacyMark } from './legacy-scripts.ts'

/** What a lesson called the student's branch, in English and in Chinese. */
const HOME_NAME = /^(Your run|\u4f60\u7684\u8fd0\u884c)$/

interface Branch {
  readonly id: number
  readonly name: string | null
  readonly scenario: Scenario
}

interface Visit {
  readonly kind: 'lesson' | 'failure'
  readonly home: number | null
  readonly branches: readonly number[]
  readonly name?: string
  readonly bench?: string
}

export function withOlderVisits<Saved extends { readonly branches: readonly Branch[] }>(
  saved: Saved,
  isInLesson: boolean,
  readTabValue: (key: string) => string | null,
): Saved & { readonly visits: readonly Visit[] } {
  const failures = JSON.parse(readTabValue('gossip-playground-lab') ?? '{}').state?.detours ?? {}
  const visits = saved.branches.flatMap(({ id, scenario }): Visit[] => {
    const digest = digestOfText(scenarioKey(withoutLegacyMark(scenario)))
    const { home, name, bench } = failures[`${id} ${digest}`] ?? {}
    return home === null || saved.branches[home]
      ? [{ kind: 'failure', home, branches: [id], name, bench }]
      : []
  })
  const home = isInLesson && saved.branches.findLast(({ name }) => HOME_NAME.test(name ?? ''))
  if (!home) return { ...saved, visits }
  visits.push({ kind: 'lesson', home: home.id, branches: [] })
  return { ...saved, visits, branches: saved.branches.with(home.id, { ...home, name: null }) }
}
