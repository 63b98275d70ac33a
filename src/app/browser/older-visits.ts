/** Reads the visits of a run that 1.6.0 or an earlier release has stored for a reload. */
import type { SavedRun } from '../../session/share/file.ts'
import type { Visit } from '../../session/state.ts'
import { readTabValue } from '../../session/storage/storage.ts'
import { digestOfText } from '../../sim/core/records/digest.ts'
import { scenarioKey } from '../../sim/core/same-scenario.ts'

/** What a lesson called the student's branch, in English and in Chinese. */
const HOME_NAME = /^(Your run|\u4f60\u7684\u8fd0\u884c)$/

export function withOlderVisits(saved: SavedRun, isInLesson: boolean): SavedRun {
  const failures = JSON.parse(readTabValue('gossip-playground-lab') ?? '{}').state?.detours ?? {}
  const visits = saved.branches.flatMap(({ id, scenario }): Visit[] => {
    const { home, name, bench } = failures[`${id} ${digestOfText(scenarioKey(scenario))}`] ?? {}
    return home === null || saved.branches[home]
      ? [{ kind: 'failure', home, branches: [id], name, bench }]
      : []
  })
  const home = isInLesson && saved.branches.findLast(({ name }) => HOME_NAME.test(name ?? ''))
  if (!home) return { ...saved, visits }
  visits.push({ kind: 'lesson', home: home.id, branches: [] })
  return { ...saved, visits, branches: saved.branches.with(home.id, { ...home, name: null }) }
}
