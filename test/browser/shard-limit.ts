/**
 * The page starts a worker for every node, and again for every new run. That takes a fifth of a typical test's CPU. The
 * number of shards does not affect a run, so a test of the interface can do with a smaller mesh.
 */
import { test as base } from './shared-context.ts'

export const test = base.extend<{ readonly maxShards: number | null; readonly shardLimit: undefined }>({
  /** With `null` the page decides, as it does for users. */
  maxShards: [null, { option: true }],

  shardLimit: [
    async ({ context, maxShards }, use) => {
      if (maxShards === null) return use(undefined)
      const script = await context.addInitScript((most) => {
        const { postMessage } = Worker.prototype
        Worker.prototype.postMessage = function post(message, ...rest: unknown[]) {
          if (message.method === 'begin') message.args[2] = Math.min(most, message.args[0].nodes)
          Reflect.apply(postMessage, this, [message, ...rest])
        }
      }, maxShards)
      await use(undefined)
      await script.dispose()
    },
    { auto: true },
  ],
})
