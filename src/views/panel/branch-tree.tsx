/** The tree of a session's branches. */
import './branch-tree.css'
import { useMemo } from 'react'
import type { Messages } from '../../locales/index.ts'
import { actionLabel, protocolName } from '../../locales/label.ts'
import { describeActions } from '../../model/describe-actions.ts'
import { describeSetting } from '../../model/race/describe-change.ts'
import { compareWithScenario } from '../../model/race/start-comparison.ts'
import { usePlayer, useRun } from '../../model/use-run.ts'
import { type Branch, updateBranch } from '../../session/branches.ts'
import type { RunProps } from '../../session/session.ts'
import { visitOf } from '../../session/visits.ts'
import type { Params } from '../../sim/core/parameters/parameter.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import { roundOf } from '../../sim/core/time/clock.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { useMessages } from '../../ui/messages.ts'

/** Returns a branch's user-given name, or else describes the action that created it. */
function branchName(branch: Branch, t: Messages): string {
  const { branches } = t.recording
  if (branch.name) return branch.name
  if (branch.cause === null) return branches.name(branch.id + 1)
  const { params } = branch.scenario
  const what = actionLabel(t.faultMessages, branch.cause, params)
  return branches.cause[branch.change](what, t.time.moment(roundOf(branch.cause.at, params), params.roundMs))
}

/** Lists all branches as a tree. Each can be renamed, compared or switched to. */
export function BranchTree({ run }: RunProps) {
  const t = useMessages()
  const stored = useRun(run, (state) => state.branches)
  const current = useRun(run, (state) => state.branch)
  const scenario = useRun(run, (state) => state.wantedScenario)
  // The current branch's scenario is only stored on leaving it.
  const branches = useMemo(() => updateBranch(stored, current, { scenario }), [stored, current, scenario])
  const descriptions = useMemo(() => describeBranches(branches, run.registry, t), [branches, run, t])
  return <Branches run={run} branches={branches} descriptions={descriptions} parent={null} />
}

interface BranchesProps extends RunProps {
  readonly branches: readonly Branch[]
  readonly descriptions: ReadonlyMap<number, string>
  readonly parent: number | null
}

function Branches({ run, branches, descriptions, parent }: BranchesProps) {
  const children = branches.filter((branch) => branch.parent === parent)
  if (children.length === 0) return null
  return (
    <ul className="branches">
      {children.map((branch) => (
        <li key={branch.id}>
          <BranchRow run={run} branch={branch} />
          {descriptions.has(branch.id) && <p className="branch-settings">{descriptions.get(branch.id)}</p>}
          <Branches run={run} branches={branches} descriptions={descriptions} parent={branch.id} />
        </li>
      ))}
    </ul>
  )
}

function BranchRow({ run, branch }: RunProps & { readonly branch: Branch }) {
  const t = useMessages()
  const current = useRun(run, (state) => state.branch)
  const { branches } = t.recording
  const { ticksPerRound, roundMs } = branch.scenario.params
  const isHome = useRun(run, (state) => visitOf(state, 'lesson')?.home === branch.id)
  const name = isHome && !branch.name ? t.lessons.home : branchName(branch, t)
  const isCurrent = branch.id === current
  // The current branch's `seenTick` is only updated on leaving it, so use the cursor too.
  const seenTick = usePlayer(run, (state) =>
    isCurrent ? Math.max(branch.seenTick, state.cursorTick) : branch.seenTick,
  )
  return (
    <div className={isCurrent ? 'branch current' : 'branch'}>
      <input
        type="text"
        maxLength={80}
        aria-label={branches.rename(name)}
        placeholder={name}
        value={branch.name ?? ''}
        onChange={(event) => run.rename(branch.id, event.target.value || null)}
      />
      <span className="hint">
        {branches.seen(t.time.duration(Math.ceil(seenTick / ticksPerRound), roundMs))}
      </span>
      {isCurrent ? (
        <strong>{branches.current}</strong>
      ) : (
        <>
          <button
            type="button"
            title={t.compare.branchTitle(name)}
            aria-label={t.compare.branchTitle(name)}
            onClick={() => void compareWithScenario(run, branch.scenario)}
          >
            {t.compare.branch}
          </button>
          <button
            type="button"
            aria-label={branches.choose(name)}
            onClick={() => void run.switchBranch(branch.id)}
          >
            {branches.go}
          </button>
        </>
      )}
    </div>
  )
}

/**
 * Says how the branches that began as new runs differ. Any other branch has its parent's settings. Returns, by branch
 * id, the size, protocol and faults, and how the settings differ from that protocol's first run.
 */
function describeBranches(
  branches: readonly Branch[],
  registry: Registry,
  t: Messages,
): ReadonlyMap<number, string> {
  const roots = branches.filter(({ parent }) => parent === null)
  const scripts = [
    ...new Set(roots.flatMap(({ scenario: { code } }) => (code ? [JSON.stringify(code)] : []))),
  ]
  const describe = (scenario: Scenario): string => {
    const { nodes, protocol, code, actions, params } = scenario
    const first = roots.find((root) => root.scenario.protocol === protocol)?.scenario ?? scenario
    const parts = [t.header.summary(nodes, protocolName(t.protocolNames, protocol), [])]
    if (code) parts.push(t.recording.branches.script(scripts.indexOf(JSON.stringify(code)) + 1))
    parts.push(...describeSettings(scenario, first, registry, t))
    if (actions.length > 0) parts.push(describeActions(actions, params, t))
    return parts.join(' · ')
  }
  return new Map(roots.map(({ id, scenario }) => [id, describe(scenario)]))
}

/** Lists the slider's setting, and then those that differ from `first`. */
function describeSettings(scenario: Scenario, first: Scenario, registry: Registry, t: Messages): string[] {
  const main = scenarioDeclaration(scenario, registry).mainParameter?.(scenario.params, scenario.nodes).name
  const before = settingsOf(first)
  return Object.entries(settingsOf(scenario))
    .filter(([name, value]) => name === main || value !== before[name])
    .toSorted(([one], [other]) => Number(other === main) - Number(one === main))
    .map(([name, value]) => describeSetting({ name, value }, scenario, registry, t))
}

function settingsOf({ params, seed }: Scenario): Params {
  return { ...params, seed }
}
