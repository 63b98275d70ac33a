// Processes that run tests one order after the other, as many as there are cores.
import { fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'

/**
 * @typedef {import('./child.mjs').Order} Order
 * @typedef {import('./child.mjs').Outcome} Outcome
 * @typedef {(order: Order) => Promise<Outcome | null>} Run null: it did not end
 */

const CHILD = fileURLToPath(new URL('child.mjs', import.meta.url))
/** Whatever orders leave behind in a process, it is not for ever. */
const MOST_ORDERS = 500

/**
 * A process that runs what it is told to, and is replaced when it hangs, dies or has become heavy.
 * @param {string} root
 * @param {NodeJS.ProcessEnv} env
 */
const createWorker = (root, env) => {
  /** @type {import('node:child_process').ChildProcess | undefined} */
  let child
  let orders = 0
  const end = () => {
    child?.kill('SIGKILL')
    child = undefined
  }
  const start = () => {
    orders = 0
    child = fork(CHILD, {
      cwd: root,
      env: { ...process.env, ...env },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      execArgv: ['--max-old-space-size=1500'],
    })
    return child
  }
  /** @type {Run} */
  const run = async (order) => {
    if (orders >= MOST_ORDERS) end()
    const worker = child?.connected ? child : start()
    orders++
    let hasBegun = false
    /** @type {Outcome | null} */
    const answer = await new Promise((resolve) => {
      worker.removeAllListeners('exit').once('exit', () => resolve(null))
      worker.removeAllListeners('message').on('message', (/** @type {'begun' | Outcome} */ said) => {
        if (said === 'begun') hasBegun = true
        else resolve(said)
      })
      worker.send(order)
    })
    if (answer !== null) return answer
    end()
    // Who ends before it begins was still busy with what the order before had left behind.
    return hasBegun || orders <= 1 ? null : run(order)
  }
  return { run, end }
}

/**
 * Processes for so many orders at once.
 * @param {{ root: string, jobs: number, env: NodeJS.ProcessEnv, signal?: AbortSignal | undefined }} options
 */
export const createPool = ({ root, jobs, env, signal }) => {
  const workers = Array.from({ length: jobs }, () => createWorker(root, env))
  return {
    /**
     * Carries out each task with a process at hand, until the signal says that it is enough. The results are in the
     * order of the tasks.
     * @template T, U
     * @param {readonly T[]} tasks
     * @param {(task: T, run: Run) => Promise<U>} perform
     * @returns {Promise<U[]>}
     */
    map: async (tasks, perform) => {
      /** @type {U[]} */
      const results = []
      const open = tasks.entries()
      const work = async (/** @type {Run} */ run) => {
        for (const [at, task] of open) {
          if (signal?.aborted) return
          results[at] = await perform(task, run)
        }
      }
      await Promise.all(workers.map(({ run }) => work(run)))
      return results.filter((result) => result !== undefined)
    },
    end: () => workers.forEach(({ end }) => void end()),
  }
}
