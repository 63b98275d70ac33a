/** Describes a step, for the caption and the table. */
import { clockAt, roundOf } from '../../core/clock.ts'
import type { Messages } from '../../locales/index.ts'
import { kindName as nameOfKind } from '../../locales/label.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Run } from '../../run/run.ts'
import { sendingOf } from '../../trace/questions/lane-walk.ts'
import type { NodeStep, Posted } from '../../trace/questions/lanes.ts'
import { beliefName } from '../beliefs-shown.ts'
import { exitReasonKey, runTimeBase } from '../moment.ts'

/** Further belief changes or receivers are only counted. */
const MAX_NAMED = 4

/** Formats a step's round and time. */
export function stepTime(run: Run, { tick }: Pick<NodeStep, 'tick'>, words: Messages): string {
  const timeBase = runTimeBase(run)
  return words.transport.positionOf(roundOf(tick, timeBase), clockAt(tick, timeBase))
}

/** Describes what a step did, without a final full stop. */
export function describeStep(run: Run, step: NodeStep, words: Messages): string {
  const { spaceTime } = words
  const judged = step.judged.map(({ subject, to }) =>
    words.views.believes[beliefName(to)](step.node, subject),
  )
  const parts = [
    describeTrigger(run, step, words),
    step.learned > 0 ? spaceTime.learns(step.learned) : null,
    ...truncateList(judged, spaceTime.more),
    ...describeSends(run, step.sent, words),
  ]
  return spaceTime.joined(parts.filter((part) => part !== null))
}

function describeTrigger(run: Run, step: NodeStep, words: Messages): string {
  const name = nodeName(step.node)
  const { spaceTime } = words
  switch (step.kind) {
    case 'up':
      return step.tick === 0 ? spaceTime.starts(name) : spaceTime.startsAgain(name)
    case 'down':
      return words.happened[exitReasonKey(step.reason)](step.node)
    case 'wake':
      return spaceTime.wakes(name)
    case 'deliver': {
      const round = roundOf(step.tick, runTimeBase(run))
      const sending = sendingOf(run.trace, round, step)
      if (!sending) return spaceTime.readsUnknown(name, nodeName(step.from))
      const kind = kindName(run, sending.posted, words)
      return spaceTime.reads(name, kind, nodeName(step.from), stepTime(run, sending, words))
    }
  }
}

function describeSends(run: Run, sent: readonly Posted[], words: Messages): string[] {
  const byKind = new Map<string, string[]>()
  for (const posted of sent) {
    const kind = kindName(run, posted, words)
    byKind.set(kind, [...(byKind.get(kind) ?? []), nodeName(posted.to)])
  }
  return [...byKind].map(([kind, receivers]) =>
    words.spaceTime.sends(kind, words.format.list(truncateList(receivers, words.spaceTime.more))),
  )
}

function kindName(run: Run, { kind }: Posted, { messageKinds }: Messages): string {
  return nameOfKind(messageKinds, run.protocol.messageKinds[kind])
}

function truncateList(all: readonly string[], more: (count: number) => string): string[] {
  return all.length <= MAX_NAMED + 1 ? [...all] : [...all.slice(0, MAX_NAMED), more(all.length - MAX_NAMED)]
}
