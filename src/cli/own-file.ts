/** The rule for every option that writes files: a command replaces only what it wrote itself. */
import { existsSync } from 'node:fs'
import { CliError } from './errors.ts'
import { readInput } from './input.ts'

/**
 * Call this before the work starts. `isOwn` recognises the command's earlier output by its contents.
 * @throws a `CliError` if another file is in the way.
 */
export function checkOwnFile(path: string, option: string, isOwn: (bytes: Buffer) => boolean): void {
  if (existsSync(path) && !isOwn(readInput(path)))
    throw new CliError(
      `${path} would be overwritten, but this command did not write it, or it has changed since. Move it, or choose another ${option}.`,
    )
}
