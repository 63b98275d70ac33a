import { buildIfNeeded } from '../../scripts/build/build-page.mjs'
import { bundleCli } from '../../scripts/cli/run-from-checkout.mjs'

/** Builds the page and the command up front, so that tests that run at the same time do not race to build them. */
export async function setup(): Promise<void> {
  if (!buildIfNeeded()) throw new Error('The page could not be built.')
  await bundleCli()
}
