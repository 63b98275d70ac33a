/** Puts a failed test's case into words, for the page and the `grade` command. */

import type { Messages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Action } from '../../sim/core/actions/fault.ts'
import { ABSENT, beliefName } from '../../sim/core/members/belief.ts'
import { inMemberSet } from '../../sim/core/members/member-set.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import type { FailingCase } from './grading/failing-case.ts'

/** Says which cluster ran, and what went wrong in it. */
export function describeFailingCase(failure: FailingCase, t: Messages): string {
  const { scenario, finding } = failure
  const when = t.format.exactSeconds(clockAt(finding.tick, scenario.params))
  return t.ownText.grading.failingCase(
    scenario.nodes,
    describeFaults(scenario, t),
    when,
    describeFinding(failure, t),
  )
}

function describeFaults({ actions, nodes, params }: Scenario, t: Messages): string[] {
  const { faults } = t.ownText.grading
  const timeOf = (tick: number): string => t.format.exactSeconds(clockAt(tick, params))
  const keyOf = (action: Action): string => JSON.stringify({ ...action, node: null })
  return actions.flatMap((action) => {
    // Actions that differ only in their node share a clause.
    const alike = actions.filter((other) => keyOf(other) === keyOf(action))
    if (alike[0] !== action) return []
    const names = alike.map(({ node }) => nodeName(Number(node)))
    const from = timeOf(action.at)
    const until = timeOf(action.at + Number(action.forTicks))
    switch (action.kind) {
      case 'kill':
      case 'freeze':
      case 'restart':
        return faults[action.kind](names, from)
      case 'offset':
        return faults.offset(names, t.format.exactSeconds(Number(action.aheadMs)))
      case 'loss': {
        const loss = faults.loss(Number(action.percent))
        return action.forTicks ? faults.during(loss, from, until) : loss
      }
      case 'latency':
        return faults.latency(timeOf(Number(action.minTicks)), timeOf(Number(action.maxTicks)))
      case 'partition': {
        const side = [...Array(nodes).keys()].filter((node) => inMemberSet(String(action.members), node))
        return faults.during(faults.partition(side.map(nodeName)), from, until)
      }
      default:
        return []
    }
  })
}

function describeFinding({ finding, scenario: { params } }: FailingCase, t: Messages): string {
  const { findings } = t.ownText.grading
  const { exactSeconds } = t.format
  const node = nodeName(finding.node)
  switch (finding.code) {
    case 'error':
      return findings.error(node, t.code.diagnostic(finding.diagnostic))
    case 'storm':
    case 'memory':
      return findings[finding.code](finding.limit)
    case 'traffic':
      return findings.traffic(node, finding.limit)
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
