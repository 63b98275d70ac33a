/** The `serve` command, which is the default: serves the built page. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { Command } from 'commander'
import type { Context } from '../context.ts'
import { CliError, EXIT_FAILURE, reasonOf } from '../errors.ts'
import { countOption } from '../options.ts'
import { examples } from '../output.ts'
import { PAGE_FOLDER } from '../package-info.ts'
import { MAX_PORT, startServer } from '../server.ts'

export function serveCommand(context: Context): Command {
  return new Command('serve')
    .summary('serve the page (the default)')
    .description('Serve the page. If the port is taken, the next free one is used.')
    .addOption(countOption('port', 'port to listen on', { default: 4173, minimum: 0, maximum: MAX_PORT }))
    .option('--host <address>', 'address to listen on; 0.0.0.0 lets other machines connect', '127.0.0.1')
    .addHelpText('after', examples('serve --port 8080 --host 0.0.0.0'))
    .action(async ({ port, host }: { port: number; host: string }) => {
      if (!existsSync(join(PAGE_FOLDER, 'index.html')))
        throw new CliError('The page has not been built. Run "npm run build" first.', EXIT_FAILURE)
      const server = await startServer({ folder: PAGE_FOLDER, port, host }).catch((error: unknown) => {
        throw new CliError(`Cannot listen on ${host}, port ${port}: ${reasonOf(error)}.`, EXIT_FAILURE)
      })
      const interrupted = new Promise<void>((resolve) => context.onInterrupt(resolve))
      context.stdout(`\nGossip Playground is open at\n\n${server.urls.join('\n')}\n\nStop it with Ctrl-C.\n`)
      await interrupted
      await server.close()
    })
}
