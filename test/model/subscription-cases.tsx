/** Components that must compile, and some that must not. `subscriptions.test.ts` runs the compiler on this file. */

import { usePage } from '../../src/app/page.ts'
import { useLive, useLiveValue } from '../../src/model/use-run.ts'
import { type LiveProps, peek, type RunProps, type SessionProps } from '../../src/session/session.ts'
import { topicOf } from '../../src/session/topic/topic.ts'

const Child = ({ run }: LiveProps) => run.frame.tick

export function Subscribed({ run: handle }: RunProps) {
  const run = useLive(handle)
  const rounds = useLiveValue(handle, ({ trace }) => trace.rounds)
  const rewind = () => handle.player.seek(peek(handle).frame.tick - 1)
  return [run.frame.tick, topicOf(run), rounds, rewind, <Child key="child" run={run} />]
}

export function Unsubscribed({ run }: RunProps) {
  return [
    // @ts-expect-error
    run.frame,
    // @ts-expect-error
    run.trace,
    // @ts-expect-error
    run.schedule,
    // @ts-expect-error
    topicOf(run),
    // @ts-expect-error
    <Child key="child" run={run} />,
  ]
}

export function UnsubscribedSession({ run }: SessionProps) {
  // @ts-expect-error
  return run.simulation?.frame
}

export function FromPage() {
  const { run } = usePage()
  // @ts-expect-error
  return run.frame
}
