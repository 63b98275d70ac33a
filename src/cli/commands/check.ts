/** The `check` command: validates a file without running it, and shows how it was read. */
import { Command } from 'commander'
import { writtenEvent } from '../../formats/incident.ts'
import { ALL_KINDS, type Content } from '../../formats/reader.ts'
import type { Context } from '../context.ts'
import { loadFile } from '../input.ts'
import { RUN_REGISTRY } from '../large-run.ts'
import { examples, printReport } from '../output.ts'

export function checkCommand(context: Context): Command {
  return new Command('check')
    .summary('check a file and print how it is read')
    .description(
      'Check a scenario, a saved run, a lesson, a plan, results or an incident. Prints its kind and its clean form.',
    )
    .argument('<file>', 'a file, or - for standard input')
    .addHelpText('after', examples('check lesson.json'))
    .action(async (path: string) => {
      const content = await loadFile(path, ALL_KINDS, context, RUN_REGISTRY)
      printReport(context, { kind: content.kind, ...cleanFormOf(content) })
    })
}

function cleanFormOf(content: Content): object {
  switch (content.kind) {
    case 'scenario':
      return { scenario: content.scenario }
    case 'run':
      return { scenario: content.scenario, tick: content.run.tick, branches: content.run.branches.length }
    case 'lesson':
      return { lesson: content.lesson }
    case 'plan':
      return { plan: JSON.parse(content.text), cells: content.plan.cells.length }
    case 'results':
      return { plan: JSON.parse(content.text), blocks: content.found.length }
    case 'incident':
      return { incident: { ...content.incident, events: content.incident.events.map(writtenEvent) } }
  }
}
