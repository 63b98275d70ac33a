/** Reads each time and age out of the sentences of Why, and computes it again from the trace and the nodes' clocks. */
import { expect } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { zh } from '../../src/locales/zh.ts'
import { readMemberLists } from '../../src/model/lists/rows.ts'
import { readWhy } from '../../src/model/why/sentences.ts'
import { isFailed, LIVE, SUSPECT } from '../../src/sim/core/members/belief.ts'
import { actsOf } from '../../src/sim/trace/queries/acts.ts'
import { drawAt } from './open-run.ts'

const sentencesOf = (run, observer, member, t) =>
  readWhy(run, readMemberLists(run, t), observer, member, t).sentences.map(({ time, text }) => ({
    time,
    text: text.replaceAll('\u00a0', ' '),
  }))

const msOf = (seconds) => Math.round(1000 * Number(seconds.replace(/[^\d.-]/g, ''))) + 0
const trueMsAt = ({ schedule }, tick) => {
  const { roundMs, ticksPerRound } = schedule.scenario.params
  return Math.floor((tick * roundMs) / ticksPerRound)
}
/** A point in time is given to hundredths of a second. */
const expectTime = (seconds, ms, text) => expect(Math.abs(msOf(seconds) - ms), text).toBeLessThanOrEqual(5)

const SECONDS = String.raw`(-?[\d,.]+) s\b`
const OPERAND = String.raw`\(?(-?[\d,.]+)\)?`
const COUNTDOWN = new RegExp(
  String.raw`will (presume|suspect) n\d+ (?:dead )?(in|within) ${SECONDS}(?: on n\d+’s (fast|slow) clock)?`,
)

/** Checks the times of the past and the present. It fails on a time that it has no rule for. */
export function checkTimes({ run, observer, member, causes, acts, entryAt, flightOf }) {
  const { frame, protocol, schedule } = run
  const { tFailMs, nodeTimeoutMs } = schedule.scenario.params
  const trueMs = (tick) => trueMsAt(run, tick)
  const wallMs = (node, tick) => schedule.clockOf(node).at(tick)
  const timerMs = (node, from, to) => schedule.monotonicOf(node).at(to) - schedule.monotonicOf(node).at(from)
  const wrote = causes.find(({ kind }) => kind === 'wrote')
  const chinese = sentencesOf(run, observer, member, zh)

  sentencesOf(run, observer, member, en).forEach(({ time, text }, index) => {
    const cause = causes[index]
    const tick = cause?.tick ?? frame.tick
    if (cause) expectTime(time, trueMs(tick), text)
    else expect(time).toBeNull()

    const isTimeout = cause?.kind === 'timed-out'
    const judge = isTimeout ? cause.node : observer
    const verdict = acts.find(
      (act) =>
        act.tick === tick &&
        act.node === judge &&
        act.changes.some((one) => one.member === member && one.to === cause?.belief),
    )
    const heldStamp = () => {
      if (!cause) return entryAt(frame.tick, observer).stamp
      return isTimeout ? entryAt(verdict.before, judge).stamp : entryAt(wrote.tick + 1, member).stamp
    }
    const ageMs = () => wallMs(judge, tick) - heldStamp()
    const heardTick = () =>
      acts.findLast(
        (act) => act.node === judge && act.after <= verdict.before && act.learned.includes(member),
      )?.tick ?? 0
    const signed = (seconds, side) => (side === 'ahead' ? msOf(seconds) : -msOf(seconds))

    let rest = text
    const rule = (pattern, check) => {
      rest = rest.replace(new RegExp(pattern, 'g'), (_, ...groups) => {
        check(...groups)
        return ''
      })
    }
    rule(`(?:sent it to|told|said goodbye to) n\\d+(?: “I am alive”)?(?: at ${SECONDS})?\\.`, (seconds) =>
      expectTime(seconds ?? time, trueMs(flightOf(cause.hops[0]).sentTick), text),
    )
    rule(`and (restarted|resumed|came back|was killed|crashed|left) at ${SECONDS}`, (verb, seconds) => {
      const stop = acts.findLastIndex(
        (act) => act.node === member && act.tick === tick && ['down', 'freeze'].includes(act.kind),
      )
      const back = acts
        .slice(stop + 1)
        .find((act) => act.node === member && ['up', 'resume', 'down'].includes(act.kind))
      expect(back.kind, text).toBe({ resumed: 'resume', restarted: 'up', 'came back': 'up' }[verb] ?? 'down')
      expectTime(seconds, trueMs(back.tick), text)
    })
    rule(`already ${SECONDS} old`, (seconds) => expect(msOf(seconds), text).toBe(ageMs()))
    rule(`${OPERAND} − ${OPERAND} = ${SECONDS} (old|in the future)`, (left, right, result, side) => {
      const operands = [wallMs(judge, tick), heldStamp()].map((ms) => ms + 0)
      expect([left, right].map(msOf), text).toEqual(side === 'old' ? operands : operands.toReversed())
      expect(msOf(result), text).toBe(side === 'old' ? ageMs() : -ageMs())
      expect(msOf(result), text).toBeGreaterThanOrEqual(0)
    })
    rule(`n(\\d+)’s clock was ${SECONDS} (ahead|behind)`, (node, seconds, side) =>
      expect(signed(seconds, side), text).toBe(wallMs(Number(node), tick) - trueMs(tick)),
    )
    const named = []
    rule(`n(\\d+)’s clock ${SECONDS} (ahead|behind)`, (node, seconds, side) => {
      named.push(Number(node))
      const at = Number(node) === member ? wrote.tick : tick
      expect(signed(seconds, side), text).toBe(wallMs(Number(node), at) - trueMs(at))
    })
    if (
      protocol.stamp === 'timestamp' &&
      !schedule.scenario.code &&
      / old|future|Unless a newer/.test(text)
    ) {
      const errorOf = (node, at) => (at === undefined ? 0 : wallMs(node, at) - trueMs(at))
      const errors = [errorOf(member, wrote?.tick), errorOf(judge, tick)]
      // Equal errors leave the age as it is.
      const wrong = errors[0] === errors[1] ? [] : [member, judge].filter((_, at) => errors[at] !== 0)
      expect(named, `the wrong clocks are named: ${text}`).toEqual(wrong)
    }
    rule(`(?:was|That is) over ${SECONDS}`, (seconds) => {
      expect(msOf(seconds), text).toBe(tFailMs)
      expect(ageMs(), text).toBeGreaterThan(tFailMs)
    })
    rule(`Over ${SECONDS} passed after the last new heartbeat`, (seconds) => {
      expect(msOf(seconds), text).toBe(tFailMs)
      expect(trueMs(tick) - trueMs(heardTick()), text).toBeGreaterThan(tFailMs)
    })
    rule(`(fast|slow) clock counted over ${SECONDS} in the ${SECONDS} after`, (drift, counted, passed) => {
      const countedMs = timerMs(judge, heardTick(), tick)
      expect([counted, passed].map(msOf), text).toEqual([tFailMs, trueMs(tick) - trueMs(heardTick())])
      expect(countedMs, text).toBeGreaterThan(tFailMs)
      expect(Math.sign(countedMs - msOf(passed)), text).toBe(drift === 'fast' ? 1 : -1)
    })
    rule(`(waited|unanswered for) over ${SECONDS}( on n\\d+’s \\w+ clock)?`, (verb, seconds, onClock) => {
      const isPing = verb !== 'waited'
      const kindOf = (act) => protocol.messageKinds[flightOf(act)?.kind]?.name
      const isAnswer = (act) =>
        act.kind === 'deliver' &&
        act.from === member &&
        (isPing ? kindOf(act) === 'pong' : act.learned.includes(member))
      const since =
        acts.findLast((act) => act.node === judge && act.after <= verdict.before && isAnswer(act))?.tick ?? 0
      expect(msOf(seconds), text).toBe(nodeTimeoutMs ?? tFailMs)
      expect(onClock ? timerMs(judge, since, tick) : trueMs(tick) - trueMs(since), text).toBeGreaterThan(
        msOf(seconds),
      )
    })
    // A countdown is about the future, which `checkCountdown` plays.
    rule(COUNTDOWN, () => expect(cause, text).toBeUndefined())
    expect(rest, 'no other time is stated').not.toMatch(/\d s\b/)

    const times = (words, unit) => (words.match(new RegExp(`[\\d,.]+(?= ${unit})`, 'g')) ?? []).toSorted()
    expect(times(chinese[index].text, '(?:秒|[−=])'), text).toEqual(times(text, '(?:s\\b|[−=])'))
  })
}

/** Plays on to where the last sentence's countdown ends, and checks it if nothing has interfered. It moves the cursor. */
export async function checkCountdown(run, observer, member) {
  sentencesOf(run, observer, member, en)
  await run.details.idle()
  const { text } = sentencesOf(run, observer, member, en).at(-1)
  const [, verb, preposition, seconds, drift] = text.match(COUNTDOWN) ?? []
  if (!seconds) return
  const { schedule, trace, frame } = run
  const start = frame.tick
  const elapsedMs = (tick) => {
    const at = drift ? schedule.monotonicOf(observer).at : (one) => trueMsAt(run, one)
    return at(tick) - at(start)
  }
  const firstAfter = (ms) => {
    let tick = start
    while (elapsedMs(tick) <= ms && tick < start + 100 * trace.ticksPerRound) tick++
    return tick
  }
  // The time is rounded to hundredths of a second, and a timer fires in the tick after it has run out.
  const [earliest, latest] = [firstAfter(msOf(seconds) - 6) - 1, firstAfter(msOf(seconds) + 5) + 1]
  const isDisturbed =
    schedule.scenario.actions.some(({ at, node }) => node === observer && at >= start && at <= latest) ||
    schedule.clockOf(observer).nextChange(start - 1) <= latest
  if (isDisturbed || elapsedMs(latest) < msOf(seconds)) return
  await drawAt(run, latest + 1)
  const isDue = (belief) => (verb === 'presume' ? isFailed(belief) : belief === SUSPECT)
  for (let round = Math.floor(start / trace.ticksPerRound); round < trace.rounds; round++)
    for (const act of actsOf(trace, round)) {
      if (act.node !== observer || act.tick < start) continue
      const change = act.changes.find((one) => one.member === member)
      const isNews =
        act.learned.includes(member) || change !== undefined || (verb === 'suspect' && act.from === member)
      if (act.kind === 'deliver' && isNews) return
      if (!change || change.to === LIVE) continue
      expect(isDue(change.to), text).toBe(true)
      expect(act.tick, text).toBeLessThanOrEqual(latest)
      if (preposition === 'in') expect(act.tick, text).toBeGreaterThanOrEqual(earliest)
      return
    }
  expect.fail(`${text} It did not.`)
}
