/** Turns a test's finding into a case that can be shown: its story, and the step that decided it. */
import { ABSENT } from '../../../sim/core/members/belief.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { scriptDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import { createCallReplay } from '../../../sim/engine/traced/call-replay.ts'
import { hasParallelLists } from '../../../sim/script/explain/member-tables.ts'
import { type LoggedCall, logEntries } from './entry-log.ts'
import type { Case } from './moments.ts'
import { type Story, tellStory } from './story.ts'
import type { Finding } from './test-run.ts'

/** What went wrong, and the run that shows it. */
export interface FailingCase {
  readonly scenario: Scenario
  readonly finding: Finding
  /** Null unless a dead member is listed, or a running one is missing. */
  readonly story: Story | null
  /** The position just after the deciding step. */
  readonly position: number
}

/** The findings about whether a member is listed. */
const STORY_CODES: readonly Finding['code'][] = ['unheard', 'undetected', 'accused', 'misjudged', 'unmerged']

export function explainFinding(scenario: Scenario, finding: Finding): FailingCase {
  const { tick, node } = finding
  // These end the run, so it cannot be repeated.
  if ('limit' in finding || finding.code === 'error')
    return { scenario, finding, story: null, position: tick + 1 }
  const entry = { tick, node, member: 'member' in finding ? finding.member : node }
  const log = logEntries(scenario, [entry.member, node], tick)
  const logged = log.callsOf(node, entry.member)
  // The entry may have changed again in the same tick.
  const found = logged.findLastIndex((call) => call.tick === tick && shows(call, finding))
  const calls = found < 0 ? logged : logged.slice(0, found + 1)
  const story = STORY_CODES.includes(finding.code)
    ? tellStory({ ...log, scenario, entry, calls, replay: createReplay(scenario) })
    : null
  const deciding = story ? story.moments[story.deciding] : calls.at(-1)
  return { scenario, finding, story, position: deciding?.position ?? tick + 1 }
}

function createReplay(scenario: Scenario): Case['replay'] {
  const replay = createCallReplay(scenario, LOCAL_REGISTRY)
  const script = { text: scenario.code?.text ?? '', base: scriptDeclaration(scenario, LOCAL_REGISTRY) }
  return ({ id, member }, inspect) => {
    let result: ReturnType<typeof inspect> | null = null
    replay.visit(id, (call, state, env) => {
      // It would be unclear which values are the member's.
      if (state && hasParallelLists(state.globals, env.nodes)) return
      result = inspect({ ...script, call, env, copyState: () => structuredClone(state) }, member)
    })
    return result
  }
}

/** Whether a call in the finding's tick is the one that the test objects to. */
function shows({ from, offered, before, after, sentTo }: LoggedCall, finding: Finding): boolean {
  switch (finding.code) {
    case 'unmerged':
      return (
        from !== null &&
        after.value === finding.actual &&
        Math.max(before.value, offered ?? finding.expected) === finding.expected
      )
    case 'dropped':
      return before.value !== ABSENT && after.value === ABSENT
    case 'gossiped':
    case 'fanout':
    case 'few-peers':
      return sentTo.length > 0
    default:
      return 'belief' in finding && after.belief === finding.belief
  }
}
