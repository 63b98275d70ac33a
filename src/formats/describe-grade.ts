/** Puts a failed test's case into words, for the page and the `grade` command. */
import type { FailingCase } from '../experiments/grading/grade.ts'
import type { Messages } from '../locales/index.ts'
import { nodeName } from '../locales/node-name.ts'
import { ABSENT, beliefName } from '../sim/core/belief.ts'
import { clockAt } from '../sim/core/clock.ts'

/** Says which cluster ran, and what went wrong in it. */
export function describeFailingCase(failure: FailingCase, t: Messages): string {
  const { nodes, actions, params } = failure.scenario
  const { grading } = t.ownText
  const timeOf = (tick: number): string => t.format.exactSeconds(clockAt(tick, params))
  const faults = (['kill', 'freeze', 'loss'] as const).flatMap((kind) => {
    const ofKind = actions.filter((action) => action.kind === kind)
    const names = ofKind.map(({ node }) => nodeName(Number(node)))
    return ofKind[0] ? [grading.faults[kind](names, timeOf(ofKind[0].at))] : []
  })
  return grading.failingCase(nodes, faults, timeOf(failure.finding.tick), describeFinding(failure, t))
}

function describeFinding({ finding, scenario: { params } }: FailingCase, t: Messages): string {
  const { findings } = t.ownText.grading
  const { exactSeconds } = t.format
  const node = nodeName(finding.node)
  switch (finding.code) {
    case 'error':
      return findings.error(node, t.code.diagnostic(finding.diagnostic))
    case 'storm':
      return findings.storm(finding.limit)
    case 'fanout':
    case 'few-peers':
      return findings[finding.code](node, finding.actual, finding.expected)
    case 'unmerged': {
      const [actual, expected] = [finding.actual, finding.expected].map((stamp) =>
        stamp === ABSENT ? 'ABSENT' : exactSeconds(stamp),
      ) as [string, string]
      return findings.unmerged(node, nodeName(finding.member), actual, expected)
    }
    default:
      return findings[finding.code]({
        node,
        member: nodeName(finding.member),
        belief: t.beliefs[beliefName(finding.belief)],
        age: exactSeconds(finding.ageMs),
        tFail: exactSeconds(Number(params.tFailMs)),
        tCleanup: exactSeconds(Number(params.tCleanupMs)),
      })
  }
}
