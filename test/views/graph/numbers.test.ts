/** Every number and bar on the graph is read back from the picture and compared with the frame. */

import * as fc from 'fast-check'
import { describe, expect } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { recentFlights } from '../../../src/model/simulated/messages-in-flight.ts'
import { phiOf, scaledPhi } from '../../../src/sim/core/math/phi.ts'
import { ABSENT, DEAD, LIVE, REMOVED, STALE, SUSPECT, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { hasStamps } from '../../../src/sim/core/members/holding.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { quorumOf } from '../../../src/sim/protocols/redis/failure-detection.ts'
import { outOfDateAt } from '../../../src/sim/trace/queries/verdicts.ts'
import { bisect, contains } from '../../../src/ui/draw/geometry.ts'
import { listBoxOf } from '../../../src/views/graph/layers/lists.ts'
import { hasRoundMark } from '../../../src/views/graph/layers/spread.ts'
import { timerShapes } from '../../../src/views/graph/layers/timers.ts'
import { IS_FULL, slowShare, someOf } from '../../support/cases.ts'
import { areasByLevel, drawGraph, labelsAt, labelsOf } from '../../support/graph.ts'
import { invariant } from '../../support/invariant.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'

const BELIEF_WORDS = ['unknown', 'alive', 'stale', 'removed', 'suspect', 'dead']
const REDIS_WORDS = ['unknown', 'alive', 'stale', 'removed', 'PFAIL', 'FAIL']
const BAR_FILLS = ['mute', 'bar', 'suspect']
const SOLID_FILLS = ['dead', 'alarmText']
const PHASES = ['not heard', 'spreading', 'stopped']

const roundedUp = (ms) => en.format.roughly(Math.max(100, 100 * Math.ceil(ms / 100)))

/** What a row must show, worked out from the frame and the scenario alone. */
function expectedRow(run, frame, observer, member) {
  const { protocol: name, params } = run.store.get().scenario
  const pair = observer * frame.nodes + member
  const [stamp, belief, learnedTick] = [frame.stamps[pair], frame.beliefs[pair], frame.learnedTicks[pair]]
  const isSelf = observer === member
  const isListed = stamp !== ABSENT
  const number = name === 'timestamps' ? stamp / 1000 : stamp
  const plain = name === 'timestamps' ? en.format.hundredths(number) : String(number)
  const value = !isListed ? '–' : Math.abs(number) >= 1e7 ? en.format.brief(number) : plain
  const state = isSelf ? 'self' : (name === 'redis' ? REDIS_WORDS : BELIEF_WORDS)[belief]
  const row = { belief, value, detail: '', state, left: null }
  const runs = belief === LIVE && !isSelf
  const monotonic = run.schedule.monotonicOf(observer)
  const silentMs = monotonic.at(frame.tick) - monotonic.at(learnedTick)
  const msAt = (tick) => Math.floor((tick * params.roundMs) / params.ticksPerRound)
  const leftOf = (used, limit) => (runs ? Math.min(1, Math.max(0, 1 - used / limit)) : null)
  // test/views/statements.test.tsx holds these timers against the moments of the verdicts.
  const waitLeft = (fromShare) => {
    const timer = runs && run.details.timerOf(observer, member, frame.tick)
    if (!timer || timer.hasEnded) return null
    const { startTick, deadlineTick } = timer
    if (fromShare && frame.tick - startTick < fromShare * (deadlineTick - startTick)) return null
    return Math.min(
      1,
      Math.max(0, msAt(deadlineTick) - msAt(frame.tick)) / Math.max(1, msAt(deadlineTick) - msAt(startTick)),
    )
  }
  switch (name) {
    case 'ring':
      return { ...row, left: waitLeft(0) }
    case 'timestamps':
      return {
        ...row,
        left: leftOf(run.schedule.clockOf(observer).at(frame.tick) - stamp, params.tFailMs),
        leftMs: params.tFailMs - (run.schedule.clockOf(observer).at(frame.tick) - stamp),
      }
    case 'heartbeats':
    case 'all-to-all': {
      const detail = isListed ? en.format.hundredths(monotonic.at(learnedTick) / 1000) : ''
      return { ...row, detail, left: leftOf(silentMs, params.tFailMs), leftMs: params.tFailMs - silentMs }
    }
    case 'central':
      return observer === 0 ? { ...row, left: leftOf(silentMs, params.tFailMs) } : row
    case 'phi': {
      const [mean, sd] = frame.notes.map((values) => values[pair] / 1000)
      // A Pekko node has no intervals for the members that it does not monitor.
      const raw = isListed && !isSelf && mean > 0 ? phiOf(silentMs, mean, sd, params) : null
      const phi = raw === null ? null : Math.max(0, scaledPhi(raw, params.form))
      const detail = phi === null ? '' : en.format.tenths(phi)
      // The bar drains evenly until the silence at which φ reaches the threshold.
      const isBelow = (ms) => scaledPhi(phiOf(ms, mean, sd, params), params.form) < params.threshold
      const limitMs = phi === null ? null : Math.max(1, Math.ceil(bisect(0, 2 ** 30, 1e-7, isBelow)[0]))
      return {
        ...row,
        detail,
        left: limitMs === null ? null : leftOf(silentMs, limitMs),
      }
    }
    case 'swim': {
      // test/session/recording/details.test.ts holds these timers against the moments at which the trace declares members dead.
      const timer = belief === SUSPECT && !isSelf ? run.details.timerOf(observer, member, frame.tick) : null
      if (timer === null) return row
      const leftMs = Math.max(0, msAt(timer.deadlineTick) - msAt(frame.tick))
      const left = Math.min(1, leftMs / Math.max(1, msAt(timer.deadlineTick) - msAt(timer.startTick)))
      return { ...row, detail: roundedUp(leftMs), left, leftMs }
    }
    case 'redis': {
      const isKnown = (other) => ![UNKNOWN, REMOVED].includes(frame.beliefs[observer * frame.nodes + other])
      if (isSelf || !isKnown(member)) return { ...row, value: '–' }
      const reports = frame.notes[0][pair] + Number(belief !== LIVE)
      const masters = [...frame.up.keys()].filter(
        (other) =>
          other === observer || (isKnown(other) && frame.stamps[observer * frame.nodes + other] !== ABSENT),
      )
      const count = reports > 0 && belief !== DEAD ? `${reports} of ${quorumOf(masters.length)}` : ''
      return { ...row, value: count || String(reports), left: waitLeft(0.2) }
    }
    case 'rumour': {
      const [phase, , sent] = frame.notes.map((values) => values[observer * frame.nodes + observer])
      return { ...row, detail: String(sent), state: PHASES[phase] }
    }
    default:
      return row
  }
}

function isWrongVerdict({ protocol, trace }, { up, frozen, beliefs, nodes, tick }, observer, member) {
  if (outOfDateAt(trace, tick).has(observer * nodes + member)) return false
  if (!detectsFailures(protocol) || observer === member || up[member] !== 1) return false
  const wrong = frozen[member] === 1 ? [STALE, DEAD, REMOVED] : [SUSPECT, STALE, DEAD, REMOVED]
  return wrong.includes(beliefs[observer * nodes + member])
}

const isVerdict = (belief) => [STALE, DEAD, REMOVED].includes(belief)
const TIMER = /^(\S+ · )?([\d,]+\.\d\ss( left)?|check due)$/

/** Checks a belief's label or bar. `texts` are the texts on it, and `rects` the rectangles of its row. */
function checkBelief({ belief, state, left, isWrong }, texts, rects) {
  const solid = rects.filter(({ fill, width, height }) => SOLID_FILLS.includes(fill) && width > height)
  const hasSign = rects.some(
    ({ fill, width, height }) => ['paper', 'alarmText'].includes(fill) && width === height,
  )
  const [track, bar] = rects.filter(({ fill }) => BAR_FILLS.includes(fill))
  expect(solid.map(({ fill }) => fill)).toEqual(isVerdict(belief) ? [isWrong ? 'alarmText' : 'dead'] : [])
  if (left !== null) expect(bar.width / track.width).toBeCloseTo(left, 3)
  else if (belief === SUSPECT) expect(bar.width).toBe(track.width)
  else expect(track).toBeUndefined()

  const said = texts.join(' ')
  expect(said.startsWith('wrongly') || hasSign, said).toBe(isWrong)
  if (belief === SUSPECT) expect(bar.fill).toBe('suspect')
  if (belief === LIVE && left !== null) expect(said).toMatch(TIMER)
  else if (said !== '' || !hasSign) expect(said.replace(/^wrongly | · .*/g, '')).toBe(state)
}

function checkTable(picture, node, now, before) {
  const { input, scene } = picture
  const { lists, detectsFailures } = input.cluster
  const card = listBoxOf(input, node)
  const { headHeight, rowHeight, isCompact } = input.sizes.table
  const labels = labelsAt(picture, node).filter((label) => contains(card, label))
  const rects = scene.shapes.filter((shape) => shape.shape === 'rect' && contains(card, shape))
  for (let member = 0; member < input.cluster.size; member++) {
    const top = card.y + (headHeight + rowHeight * member) * input.scale
    const isInRow = ({ y }) => y >= top && y < top + rowHeight * input.scale
    const [row, old] = [now(member), before(member)]
    const [texts, own] = [labels.filter(isInRow).map(({ text }) => text), rects.filter(isInRow)]
    const isChanged = own.some(({ fill }) => fill === 'changed')
    const hasLabel = detectsFailures && row.belief !== LIVE && row.belief !== UNKNOWN
    if (member !== node) expect(isChanged).toBe(old.isChanged && !hasLabel)

    const change = isChanged && !isCompact && old.value !== row.value ? [old.value, '→'] : []
    const value = isCompact && row.isWrong ? '' : row.value
    const cells = [`n${member}`, ...change, value, !isCompact && row.detail].filter(Boolean)
    expect(texts.slice(0, cells.length)).toEqual(cells)
    const rest = texts.slice(cells.length)
    if (row.belief === UNKNOWN) expect(rest).toEqual([])
    else if (lists.drains && row.left > 0) {
      const [track, bar] = own.filter(({ fill }) => BAR_FILLS.includes(fill))
      expect([rest, bar.width / track.width]).toEqual([[], expect.closeTo(row.left, 3)])
    } else checkBelief(row, rest, own)
  }
}

const CLAIMS = [/no entry|unknown|^no n/, /alive”?$/, /dead”?$/, /dead”?$/, /suspect|\?$/, /dead”?$/]

/** A card names the focus member, and has the belief, a bar for its timer, and no number that is not the entry's. */
function checkSentence(picture, node, now) {
  const { input, scene } = picture
  const { focus } = input.cluster
  const { belief, value, detail, left, leftMs } = now(focus)
  const box = listBoxOf(input, node)
  const [claim, evidence = ''] = labelsAt(picture, node)
    .filter((label) => contains(box, label))
    .map(({ text }) => text)
  expect(claim).toContain(`n${focus}`)
  if (node === focus) expect(claim).toMatch(/is (running|up)$/)
  else if (belief === REMOVED && input.cluster.state(focus) === 'left') expect(claim).toMatch(/removed|gone/)
  else expect(claim).toMatch(CLAIMS[belief])
  if (evidence.endsWith('ping failed')) expect(belief).toBe(SUSPECT)
  expect(claim + evidence).not.toContain('wrong')

  const stamp = /(?:t=|#|(?:timestamp|heartbeat|incarnation) )(\S+)$/.exec(evidence)
  const [phi, time] = [/φ ([\d,]+\.\d|∞)/.exec(evidence), /[\d,.]+\ss/.exec(evidence)]
  if (stamp) expect(stamp[1]).toBe(value)
  if (phi) expect(phi[1]).toBe(detail)
  if (time && leftMs !== undefined) expect(time[0]).toBe(roundedUp(leftMs))
  if (left !== null) expect(evidence).toMatch(/\d|due|monitor|so far|ping failed/)

  const rects = scene.shapes.filter(
    (shape) => shape.shape === 'rect' && contains(box, { x: shape.x + 1, y: shape.y + 1 }),
  )
  const tints = rects.filter(({ fill }) => SOLID_FILLS.includes(fill))
  expect(tints).toMatchObject(isVerdict(belief) ? [{ fill: 'dead', opacity: expect.closeTo(0.1, 1) }] : [])
  const isRed = labelsAt(picture, node).some((label) => contains(box, label) && label.ink === 'alarmText')
  expect(isRed).toBe(false)
  const [track, bar] = rects.filter(({ fill, height }) => BAR_FILLS.includes(fill) && height < 8)
  if (left === null || input.cluster.lists.headings.detail === 'φ') expect(track).toBeUndefined()
  else expect(bar.width / track.width).toBeCloseTo(left, 3)
}

function checkTimer({ input }, node, now) {
  const { speech, cluster } = input
  if (!speech || cluster.topicSides || node === cluster.focus) return
  const [track, bar] = timerShapes(input, [node]).map(({ points }) => points[2] - points[0])
  const { left } = now(cluster.focus)
  if (left === null) expect(track).toBeUndefined()
  else expect(bar / track, 'a running timer never looks empty').toBeCloseTo(Math.max(left, 0.08), 3)
}

/** A rumour's label says whether the node has heard it, and whether it has stopped spreading it. */
function checkRumourLabel(picture, node, now) {
  const { input } = picture
  const labels = labelsAt(picture, node).filter((label) => contains(listBoxOf(input, node), label))
  const said = labels.map(({ text }) => text).join(' ')
  const { state } = now(input.cluster.focus)
  // A grid has no room for labels, so a node carries only its number of rounds.
  if (hasRoundMark(input, node)) {
    expect(state).not.toBe('not heard')
    expect(labelsAt(picture, node).map(({ text }) => text)).toContain(
      String(input.cluster.spread.round(node)),
    )
    return
  }
  expect(/started it|\d+ round|has it/.test(said), said).toBe(state !== 'not heard')
  expect(said.includes('stopped'), said).toBe(state === 'stopped')
}

/** A card shows its message's entries, and marks those that are newer than the receiver's. */
function checkCards({ input, scene }, run) {
  const groups = scene.groups.filter(({ kind }) => kind === 'message')
  for (const [i, { message }] of scene.cards.entries()) {
    const { shapes } = groups[i]
    const flight = recentFlights(run).find(({ from, seq }) => from === message.from && seq === message.seq)
    const entries = run.details.contentOf(flight, run.shownTick)
    const labels = labelsOf(shapes).slice(1)
    const { nodes, stamps, up } = run.frame
    const isList = entries.every(({ belief }) => belief === UNKNOWN)
    const newer = entries.filter(
      ({ member, stamp }) =>
        up[flight.to] === 1 && member !== flight.to && stamp > stamps[flight.to * nodes + member],
    )
    const maxLines = 8
    const rows = Math.floor(labels.length / 2)
    expect(rows).toBe(entries.length <= maxLines ? entries.length : maxLines - 1)
    const bold = labels.filter((_, at) => at % 2 === 0 && labels[at + 1]?.weight > 400)
    if (isList && rows === entries.length)
      expect(bold.map(({ text }) => text)).toEqual(newer.map(({ member }) => `n${member}`))
    for (let at = 0; at + 1 < labels.length; at += 2) {
      const said = entries
        .filter(({ member }) => `n${member}` === labels[at].text)
        .map(({ stamp, belief }) =>
          [
            belief !== UNKNOWN && input.cluster.lists.stateText(belief),
            stamp !== ABSENT && input.cluster.lists.stampText(stamp),
          ]
            .filter(Boolean)
            .join(' '),
        )
      expect(said).toContain(labels[at + 1].text)
    }
    const marks = shapes.filter(({ shape }) => shape === 'triangles')
    expect(marks.length).toBe(labels.filter(({ weight }) => weight > 400).length)
  }
}

describe('every number and bar on the graph is that of the frame, forwards and backwards', () => {
  // node-tables.test.ts does the same for the protocols that have no member lists, and
  // test/model/presenters/peer-sampling.test.tsx for partial views.
  for (const { name } of someOf(LOCAL_REGISTRY.protocols.filter(hasStamps), 1))
    invariant(
      `with ${name}`,
      IS_FULL ? slowShare(60) : 1,
      { protocols: [name], nodes: { min: 4, max: 7 }, rounds: { min: 4, max: 24 } },
      async ({ scenario, rounds }, rng) => {
        const run = openLocalRun(scenario)
        const { ticksPerRound } = scenario.params
        const ticks = rng(() =>
          fc.array(fc.nat(rounds * ticksPerRound), { minLength: 3, maxLength: 5 }),
        ).sort((a, b) => a - b)
        run.viewState.dispatch({ type: 'highlight', member: rng(() => fc.nat(scenario.nodes - 1)) })
        // With this, a failure has cards too, and bubbles only where those do not fit.
        run.viewState.set({ oneRow: true })
        const levels = new Set()
        let areas = null
        for (const tick of [...ticks, ...ticks.toReversed()]) {
          await drawAt(run, tick)
          areas ??= [...areasByLevel(run).values()]
          const frame = run.frameAtCursor()
          const start = run.trace.firstFrame()
          run.trace.seek(start, Math.max(0, Math.ceil(tick / ticksPerRound) - 1) * ticksPerRound)
          for (const area of areas) {
            const picture = await drawGraph(run, { area })
            const { level } = picture.input
            levels.add(level)
            const message = picture.input.messages.find(({ loss }) => loss === null)
            // A card is the same at every level of detail.
            if (message && area === areas[0]) {
              const pointed = { kind: 'message', from: message.from, seq: message.seq, to: message.to }
              checkCards(await drawGraph(run, { area }, undefined, { pointed }), run)
            }
            for (let node = 0; node < scenario.nodes; node++) {
              if (frame.up[node] !== 1) continue
              const now = (member) => ({
                ...expectedRow(run, frame, node, member),
                isWrong: isWrongVerdict(run, frame, node, member),
              })
              const before = (member) => {
                const old = expectedRow(run, start, node, member)
                const pair = node * frame.nodes + member
                // Redis's rows do not show the stamp.
                const differs =
                  (name !== 'redis' && start.stamps[pair] !== frame.stamps[pair]) ||
                  old.belief !== now(member).belief ||
                  old.value !== now(member).value
                return { ...old, isChanged: differs && start.sinceTick[node] === frame.sinceTick[node] }
              }
              if (level === 'table') checkTable(picture, node, now, before)
              else if (frame.frozen[node] === 1) continue
              else if (level === 'dot') checkTimer(picture, node, now)
              else if (name === 'rumour') checkRumourLabel(picture, node, now)
              else checkSentence(picture, node, now)
            }
          }
        }
        // Up to six members, a compact table may fit wherever a sentence would.
        const lists = levels.has('card') || scenario.nodes > 6 ? ['card', 'table'] : ['table']
        expect([...levels].sort()).toEqual(['dot', 'number', ...(name === 'rumour' ? [] : lists)].sort())
      },
    )
})
