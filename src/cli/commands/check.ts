/** The `check` command: validates a file without running it, and shows how it was read. */
import { Command } from 'commander'
import { writtenEvents } from '../../features/logs/incident-file.ts'
import { ALL_KINDS, type Content } from '../../formats/reader.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { compileErrorOf } from '../compile-script.ts'
import type { Context } from '../context.ts'
import { CliError } from '../errors.ts'
import { nameOf, printWarnings, readContent } from '../input.ts'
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
      const content = await readContent(path, ALL_KINDS, context, RUN_REGISTRY)
      printWarnings(path, content, context)
      for (const [place, scenario] of scenariosIn(content)) {
        const error = compileErrorOf(scenario)
        if (error) throw new CliError(`${nameOf(path)}: ${place}${error}`)
      }
      printReport(context, { kind: content.kind, ...cleanFormOf(content) })
    })
}

/** Returns the scenarios that a file would run, each with the prefix that locates an error in it. */
function scenariosIn(content: Content): readonly (readonly [string, Scenario])[] {
  if (content.kind === 'lesson')
    return content.scenarios.map((scenario, i) => [`question ${i + 1}: `, scenario])
  if (content.kind === 'plan') return content.plan.cells.map(({ scenario }) => ['', scenario])
  return 'scenario' in content ? [['', content.scenario]] : []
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
    case 'incident': {
      const { unzoned, ...incident } = content.incident
      return { incident: { ...incident, events: writtenEvents(incident.events, unzoned) } }
    }
  }
}
