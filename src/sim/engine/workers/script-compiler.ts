/** Loads the script compiler on demand. */

import type { Scenario } from '../../core/scenario.ts'
import type { EngineRegistry } from '../registry.ts'
import { isDownloadError, NOT_DOWNLOADED } from './downloads.ts'

/**
 * Returns the registry, with the compiler added if the scenario carries a script. Few scenarios do, and the
 * compiler is larger than everything else that a worker loads.
 */
export async function withScriptCompiler(
  scenario: Scenario,
  registry: EngineRegistry,
): Promise<EngineRegistry> {
  if (!scenario.code) return registry
  const { compileProtocol } = await import('../../script/compile-protocol.ts').catch((error: unknown) => {
    throw isDownloadError(error) ? new Error(NOT_DOWNLOADED) : error
  })
  return { ...registry, compile: compileProtocol }
}
