import { expect, test } from 'vitest'
import { orThrow } from '../../../../../src/library/input.ts'
import { stepsOf } from '../../../../../src/session/steps/steps.ts'
import { scheduleOf } from '../../../../../src/sim/core/actions/schedule.ts'
import { findProtocol } from '../../../../../src/sim/core/protocol.ts'
import { readScenario } from '../../../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY as registry } from '../../../../../src/sim/engine/registry.ts'
import { followRun } from '../../../../../src/sim/engine/traced/call-replay.ts'
import { createLocalEngine } from '../../../../../src/sim/engine/traced/local-engine.ts'
import { createTrace } from '../../../../../src/sim/trace/trace.ts'
import { callOfStep, findDecidingLine } from '../../../../../src/views/code/editor/step/deciding-line.ts'
import { slowTest, someOf } from '../../../../support/cases.ts'
import { PROTOCOL_LISTINGS, type ProtocolListing } from '../../../../support/listings.ts'

const ROUNDS = 36
const REPLY = 2
const KILLED = 2

/** Yields one step of each sort in a run with a kill, with the call and the line that the view opens on. */
function* openedLines({ protocol: name, text, without }: ProtocolListing) {
  const actions = [{ at: 65, kind: 'kill', node: KILLED }]
  const scenario = orThrow(readScenario({ protocol: name, nodes: 4, params: without, actions }, registry))
  const { ticksPerRound } = scenario.params
  const protocol = findProtocol(scenario, registry)
  const trace = createTrace({ nodes: 4, ticksPerRound, notes: protocol.notes?.length })
  for (const chunk of createLocalEngine({ scenario, registry }).run(ROUNDS * ticksPerRound))
    trace.append(chunk)
  const source = { trace, protocol, schedule: scheduleOf(scenario, registry.faults) }
  const { follow } = followRun(scenario, text, registry)
  const seen = new Set<string>()
  for (let round = 1; round < ROUNDS; round++) {
    for (const step of stepsOf(source, round, null)) {
      const [happening] = step.happenings
      const { kind, flight, changes, learned, retries } = happening
      const sort = JSON.stringify([kind, flight?.kind, changes, learned.length, retries.length])
      if (seen.has(sort)) continue
      seen.add(sort)
      const call = callOfStep(trace, step, happening.node)
      const replayed = call && follow(call)
      const line = call && replayed?.steps[findDecidingLine(replayed, call, KILLED)]
      yield { happening, call, line, code: line ? text.slice(line.start, line.end) : '' }
    }
  }
}

const LISTINGS = someOf(PROTOCOL_LISTINGS, 2)

test.each(LISTINGS)('$protocol: each step opens on the line that has its effect', (listing) => {
  const opened = [...openedLines(listing)]
  expect(opened.length).toBeGreaterThan(0)
  for (const { happening, call, line } of opened) {
    const { kind, node, from, after, changes, retries } = happening
    if (kind === 'drop') expect(call).toBeNull()
    else expect(call).toMatchObject({ node, from, position: after })

    const ofFocus = changes.filter(({ member }) => member === KILLED)
    const wanted = (ofFocus.length > 0 ? ofFocus : changes).map(
      ({ member, to }) => `beliefs[${member}]=${to}`,
    )
    const made = line?.changes.map((change) => `${change.path}=${change.after}`) ?? []
    if (wanted.length > 0) expect(made.filter((change) => wanted.includes(change))).not.toEqual([])
    else if (retries[0]) expect(line?.sent[0]?.to).toBe(retries[0].flight.to)
  }
})

test('a list opens on the entry that is taken, or on the condition that takes none', () => {
  const listing = { ...(PROTOCOL_LISTINGS[0] as ProtocolListing), without: { exchange: 'push-pull' } }
  const merges = [...openedLines(listing)].filter(
    ({ happening }) =>
      happening.kind === 'deliver' && happening.flight?.kind === REPLY && happening.changes.length === 0,
  )
  expect(new Set(merges.map(({ code }) => code)).size).toBe(2)
  for (const { happening, code } of merges)
    expect(code).toContain(happening.learned.length > 0 ? 'memberList[id] = list[id]' : '!isNewer')
})

slowTest('the line does not depend on how the script is spaced', () => {
  const listing = PROTOCOL_LISTINGS.find(({ protocol }) => protocol === 'swim')
  const linesOf = (text: string) => [...openedLines({ ...listing, text })].map(({ line }) => line)
  const usual = linesOf(listing.text)
  const respaced = linesOf(listing.text.replaceAll('if (', 'if( '))
  expect(usual.some((line) => line?.isCondition)).toBe(true)
  expect(respaced.map((line) => line?.line)).toEqual(usual.map((line) => line?.line))
})
