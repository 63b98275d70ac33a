/** Shows a script's test results: compile errors, violated invariants and their counterexamples. */

import type { ScriptCheckResult } from '../worker/script-check.ts'
import './script-panel.css'
import { usePage } from '../../../app/page.ts'
import type { Messages } from '../../../locales/index.ts'
import { lookUpLabel } from '../../../locales/label.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { describePlainEvent } from '../../../model/race/divergence.ts'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import type { RunHandle } from '../../../session/session.ts'
import { ABSENT, beliefName } from '../../../sim/core/members/belief.ts'
import { readScenario } from '../../../sim/core/scenario.ts'
import { clockAt, roundOf } from '../../../sim/core/time/clock.ts'
import type { Diagnostic } from '../../../sim/core/user-code/diagnostic.ts'
import { useMessages } from '../../../ui/messages.ts'
import { InlineCode } from '../../../views/code/inline-code.tsx'
import { BackButton } from './back-button.tsx'
import { showViolation, type ViolatedInvariant } from './failing-run.ts'
import { FigureTable, GradeResults } from './grade-results.tsx'
import { SAVED_FAILURE } from './lab-state.ts'
import type { ScriptTests } from './use-script-tests.ts'

/** Everything that follows the summary. */
export function ScriptResults({ run, tests }: { readonly run: RunHandle; readonly tests: ScriptTests }) {
  const { ownText } = useMessages()
  const { bench, grade, check, diagnostic, isLost, isOutOfDate } = tests
  return (
    <>
      {grade && <GradeResults run={run} grade={grade} tests={tests} />}
      {check && <Violations run={run} check={check} tests={tests} />}
      {!grade && <BackButton tests={tests} />}
      {grade?.figures && !isOutOfDate && bench !== SAVED_FAILURE && <FigureTable figures={grade.figures} />}
      {diagnostic && <CannotRun diagnostic={diagnostic} />}
      {isLost && <p>{ownText.lost}</p>}
    </>
  )
}

export function TestSummary({ tests }: { readonly tests: ScriptTests }) {
  const { ownText } = useMessages()
  return (
    <p className="note script-summary" aria-live="polite">
      {summaryOf(tests, ownText)}
    </p>
  )
}

function summaryOf(
  { grade, check, isTesting, isOutOfDate }: ScriptTests,
  ownText: Messages['ownText'],
): string | null {
  if (isOutOfDate) return ownText.grading.outOfDate
  if (check) return check.isOver ? ownText.over(check.broken.length, check.runs) : ownText.trying(check.runs)
  if (isTesting) return ownText.grading.running
  if (!grade) return null
  const passed = grade.tests.filter(({ status }) => status === 'passed')
  return ownText.grading.summary(passed.length, grade.tests.length)
}

interface Props {
  readonly run: RunHandle
  readonly check: ScriptCheckResult
  readonly tests: ScriptTests
}

/** Lists the violated invariants, each with a button that opens a counterexample. */
function Violations({ run, check: { runs, broken, isOver }, tests: { bench, visit } }: Props) {
  const page = usePage()
  const { ownText } = useMessages()
  const smallest = isOver ? broken.toSorted(bySize)[0] : undefined
  const detailed = broken.find(({ invariant }) => invariant === visit?.name) ?? smallest
  return (
    <ul className="script-violations">
      {(smallest ? [smallest, ...broken.filter((one) => one !== smallest)] : broken).map((one) => (
        <li key={one.invariant} className={one === detailed ? 'detailed' : undefined}>
          {one.invariant === 'same' ? (
            <p>{ownText.differsIn(one.runs, runs)}</p>
          ) : (
            <p>
              <strong>{ownText.brokenIn(one.runs, runs)}</strong>{' '}
              <q>{lookUpLabel(ownText.invariants, one.invariant)}</q>
            </p>
          )}
          {one === detailed && <SmallestRun run={run} broken={one} />}
          {visit?.name === one.invariant ? (
            <CounterexampleNote run={run} broken={one} />
          ) : (
            <button type="button" disabled={!isOver} onClick={() => void showViolation(page, bench, one)}>
              {ownText.show}
            </button>
          )}
        </li>
      ))}
    </ul>
  )
}

/** Orders by nodes, then faults. Runs without values to show come last. */
function bySize(a: ViolatedInvariant, b: ViolatedInvariant): number {
  const hasValues = a.differences.length > 0
  const otherHasValues = b.differences.length > 0
  if (hasValues !== otherHasValues) return hasValues ? -1 : 1
  return a.scenario.nodes - b.scenario.nodes || a.scenario.actions.length - b.scenario.actions.length
}

/** Describes the smallest failing run, with the expected and the actual values where it first goes wrong. */
function SmallestRun({ run, broken: { scenario, tick, divergence, differences } }: CounterexampleNoteProps) {
  const t = useMessages()
  const { smallest } = t.ownText
  const { nodes, params, actions } = scenario
  // A test run has random settings, and a tiny timeout explains as much as a fault. The script knows them by these names.
  const plain = readScenario({ protocol: scenario.protocol, code: scenario.code }, run.registry)
  const settings = Object.entries(params)
    .filter(([name, value]) => plain.ok && value !== plain.value.params[name])
    .map(([name, value]) => `${name}\u00a0=\u00a0${value}`)
  const at = divergence?.tick ?? tick
  const faults = actions.map((action) => t.faultMessages[action.kind]?.of(action, params) ?? action.kind)
  const when = t.transport.positionOf(roundOf(at, params), clockAt(at, params))
  return (
    <div className="own-text-smallest">
      <p>{smallest.run(nodes, faults, when)}</p>
      {settings.length > 0 && <p className="note">{smallest.settings(settings)}</p>}
      {differences.length > 0 && (
        <table>
          <thead>
            <tr>
              <td />
              <th>{smallest.expected}</th>
              <th>{smallest.actual}</th>
            </tr>
          </thead>
          <tbody>
            {differences.map((difference) => {
              const [what, expected, actual] = describeDifference(difference, run, t)
              return (
                <tr key={what}>
                  <th scope="row">{what}</th>
                  <td>{expected}</td>
                  <td>{actual}</td>
                </tr>
              )
            })}
          </tbody>
        </table>
      )}
    </div>
  )
}

/** Returns what differs, followed by its expected and its actual value. */
function describeDifference(
  difference: ViolatedInvariant['differences'][number],
  { protocol }: RunHandle,
  t: Messages,
): readonly string[] {
  const { smallest } = t.ownText
  const node = nodeName(difference.node)
  switch (difference.kind) {
    case 'up':
      return [
        node,
        ...[difference.expected, difference.actual].map((isUp) => (isUp ? smallest.up : smallest.down)),
      ]
    case 'sent': {
      const lists = [difference.expected, difference.actual].map((sent) =>
        sent.map(({ to, bytes }) => smallest.message(nodeName(to), bytes)),
      )
      return [smallest.sent(node), ...lists.map((list) => t.format.list(list) || smallest.none)]
    }
    case 'stamp': {
      const write = (stamp: number): string => {
        if (stamp === ABSENT) return smallest.none
        return protocol.stamp === 'timestamp' ? t.format.exactSeconds(stamp) : String(stamp)
      }
      const what = smallest.stamp(node, t.lists.stamps[protocol.stamp], nodeName(difference.member))
      return [what, write(difference.expected), write(difference.actual)]
    }
    case 'belief': {
      const beliefs = [difference.expected, difference.actual].map((belief) => t.beliefs[beliefName(belief)])
      return [smallest.belief(node, nodeName(difference.member)), ...beliefs]
    }
  }
}

/** Explains why a script cannot be tested. */
function CannotRun({ diagnostic }: { readonly diagnostic: Diagnostic }) {
  const { code, ownText } = useMessages()
  return (
    <p role="alert">
      {ownText.cannotRun} <InlineCode>{code.diagnostic(diagnostic)}</InlineCode>
    </p>
  )
}

interface CounterexampleNoteProps {
  readonly run: RunHandle
  readonly broken: ViolatedInvariant
}

/** Explains the counterexample that is on the page. */
function CounterexampleNote({ run, broken: { tick, divergence } }: CounterexampleNoteProps) {
  const t = useMessages()
  const { ownText, transport } = t
  const when = (at: number): string =>
    transport.positionOf(roundOf(at, runTimeBase(run)), clockAt(at, runTimeBase(run)))
  const [here, there] = [divergence?.first, divergence?.second].map(
    (event) => event && describePlainEvent(event, t),
  )
  if (!divergence) return null
  return (
    <div className="own-text-shown" role="status">
      <p>{ownText.parts(when(divergence.tick), here ?? null, there ?? null)}</p>
      {divergence.tick < tick && (
        <button type="button" onClick={() => void run.player.revisit(tick + 1)}>
          {ownText.falls(when(tick))}
        </button>
      )}
    </div>
  )
}
