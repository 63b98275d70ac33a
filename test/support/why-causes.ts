/** Checks the causes of a belief against the trace's own acts. */
import { range } from 'd3'
import { expect } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { zh } from '../../src/locales/zh.ts'
import { readMemberLists } from '../../src/model/lists/rows.ts'
import { causesOf } from '../../src/model/why/path.ts'
import { numberedHops, readWhy } from '../../src/model/why/sentences.ts'
import { isFailed, isSuspectedOrFailed, LIVE, SUSPECT } from '../../src/sim/core/members/belief.ts'
import { createFrameReader } from '../../src/sim/trace/derived.ts'
import { isRunning } from '../../src/sim/trace/frame.ts'
import { actsOf } from '../../src/sim/trace/queries/acts.ts'
import { messagesSentBetween } from '../../src/sim/trace/queries/sent-messages.ts'
import { checkTimes } from './why-times.ts'

const frameAt = createFrameReader()

/** Finds every hop and every cause of a belief in the trace, in order. Returns the kinds of the causes. */
export function checkCauses(run, observer, member) {
  const { trace, frame } = run
  const acts = range(trace.rounds)
    .flatMap((round) => actsOf(trace, round))
    .filter(({ after }) => after <= frame.tick)
  const flights = messagesSentBetween(trace, 0, trace.rounds - 1)
  const entryAt = (position, node) => {
    const { stamps, beliefs, nodes } = frameAt(trace, position)
    return { stamp: stamps[node * nodes + member], belief: beliefs[node * nodes + member] }
  }
  const actOf = ({ from, to, seq, isLost }) =>
    acts.find(
      (act) => act.from === from && act.seq === seq && act.node === to && (!isLost || act.kind === 'drop'),
    )
  const flightOf = ({ from, seq }) => flights.find((flight) => flight.from === from && flight.seq === seq)

  const causes = causesOf(run, observer, member)
  const ticks = causes.map(({ tick }) => tick)
  expect(ticks).toEqual(ticks.toSorted((a, b) => a - b))
  expect(ticks.filter((tick) => tick >= frame.tick)).toEqual([])

  const hops = causes.flatMap((cause) => cause.hops)
  const isProbe = ({ content }) => content === 'probe' || content === 'helper'
  for (const hop of hops) {
    // A ping to a paused node waits unread.
    if (isProbe(hop) && !hop.isLost) expect(flightOf(hop)?.to).toBe(hop.to)
    else expect(actOf(hop)?.kind).toBe(hop.isLost ? 'drop' : 'deliver')
  }
  const relayed = hops.filter((hop) => !isProbe(hop) && !hop.isLost)
  const received = relayed.map((hop) => entryAt(actOf(hop).after, hop.to))
  relayed.forEach((hop, index) => {
    const next = relayed[index + 1]
    expect(next?.from ?? observer, 'the hops are one chain').toBe(hop.to)
    if (next) expect(actOf(hop).after).toBeLessThan(actOf(next).after)
    expect(received[index], 'it changed the entry').not.toEqual(entryAt(actOf(hop).before, hop.to))
    const { stamp, belief } = received[index]
    const carriesIt = {
      stamp: stamp === received[0].stamp,
      alive: belief === LIVE,
      suspect: belief === SUSPECT && stamp === received[0].stamp,
      failed: isFailed(belief),
      gone: isFailed(belief),
    }
    expect([hop.content, carriesIt[hop.content]]).toEqual([relayed[0].content, true])
  })

  for (const cause of causes) {
    const { kind, tick, node } = cause
    const own = acts.filter((act) => act.tick === tick && act.node === node)
    const decides = (actKind) =>
      own.some(
        (act) =>
          (actKind ?? act.kind) === act.kind &&
          act.changes.some((change) => change.member === member && change.to === cause.belief),
      )
    const isRunningAt = (position) => isRunning(frameAt(trace, position), node)
    const isInTrace = {
      wrote: () => own.some((act) => entryAt(act.after, member).stamp === received[0].stamp),
      refuted: () => own.some((act) => entryAt(act.after, member).stamp > entryAt(act.before, member).stamp),
      'said-goodbye': () => own.some((act) => act.kind === 'down'),
      suspected: () =>
        own.some(
          (act) =>
            entryAt(act.after, node).belief === SUSPECT &&
            (cause.informant === null ? act.kind === 'wake' : act.from === cause.informant),
        ),
      stopped: () => !isRunningAt(tick + 1) && (tick === 0 || isRunningAt(tick) || own.length > 0),
      restarted: () => own.some((act) => act.kind === 'up'),
      remembered() {
        const stop = acts.findLast((act) => act.kind === 'down' && act.node === node && act.tick <= tick)
        return own.some((act) => act.kind === 'up') && isSuspectedOrFailed(entryAt(stop.before, node).belief)
      },
      resumed: () => !isRunningAt(tick) && own.length > 0,
      reached: () => actOf(relayed.at(-1)).tick === tick && node === observer,
      lost: () => flightOf(cause.hops[0]).sentTick === tick && actOf(cause.hops[0]).tick <= ticks.at(-1),
      pinged: () =>
        flights.some(({ from, to, sentTick }) => from === node && to === member && sentTick === tick),
      'probe-failed': () => decides('wake'),
      'timed-out': () => decides('wake'),
      removed: () => decides('wake'),
      unrefuted: () => decides('wake'),
      counted: () => decides('deliver'),
      'ran-script': () => decides(),
    }
    expect(isInTrace[kind](), `${kind} at tick ${tick}`).toBe(true)
    if (kind === 'reached') {
      const senders = relayed.map(({ from }) => from)
      const named = [...(cause.from === null ? [] : [cause.from]), ...cause.through]
      expect(named, 'it names the last senders').toEqual(senders.slice(senders.length - named.length))
      expect(cause.through, 'the member is no relay').not.toContain(member)
      expect(cause.through, 'nor is the observer').not.toContain(observer)
    }
  }

  for (const t of [en, zh]) {
    const { heading, sentences } = readWhy(run, readMemberLists(run, t), observer, member, t)
    expect(sentences.length).toBeGreaterThan(0)
    expect(
      sentences.filter(
        ({ text }) => text !== t.why.open.stranded(member) && text !== t.why.open.stranded(observer),
      ).length,
    ).toBeLessThanOrEqual(5)
    expect(`${heading} ${sentences.map(({ text }) => text)}`).not.toMatch(/undefined|NaN|null/)
    const numbers = sentences.flatMap(({ hop }) => hop?.number ?? [])
    expect(numbers).toEqual(range(1, numbers.length + 1))
    expect(numberedHops(causes).map((some) => some.map(({ number }) => number))).toEqual(
      causes.map((cause, index) => cause.hops.map(() => sentences[index].hop.number)),
    )
  }
  checkTimes({ run, observer, member, causes, acts, entryAt, flightOf })
  if (isFailed(entryAt(frame.tick, observer).belief) && causes.length > 0)
    expect(causes.at(-1).node, 'the last sentence is what decided').toBe(observer)
  return causes.map(({ kind }) => kind)
}
