/** Tells when the first screen has loaded. Until then, nothing that can wait competes with it for the network. */
import type { Run } from '../session/session.ts'

/** The dialogs must load even if the workers never answer. */
const MAX_WAIT_MS = 3000

/** Resolves once the cluster's workers have loaded, or the run has a question or an error for the notices. */
export function waitForFirstScreen({ store }: Run): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      const { status, question, error } = store.get()
      if (status === 'starting' && !question && !error) return
      unwatch()
      resolve()
    }
    const unwatch = store.watch(check)
    setTimeout(resolve, MAX_WAIT_MS)
    check()
  })
}
