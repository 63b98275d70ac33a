/** The `lessons` command: exports the lessons' questions for Moodle. */
import { Argument, Command, InvalidArgumentError } from 'commander'
import type { Context } from '../../../cli/context.ts'
import { examples } from '../../../cli/output.ts'
import { LANGUAGES, type Language } from '../../../locales/language.ts'

interface Options {
  readonly exercises?: string[]
  readonly base?: URL
}

export function lessonsCommand(context: Context): Command {
  return new Command('lessons')
    .summary("export the lessons' questions for Moodle")
    .description('Print the questions of all lessons, with their answers, in a format that Moodle imports.')
    .addArgument(new Argument('<format>', 'export format').choices(['gift']))
    .addArgument(new Argument('[language]', 'language of the questions').choices(LANGUAGES).default('en'))
    .option('--exercises <seeds...>', 'print the exercises instead, once for each seed')
    .option('--base <url>', 'address of your copy of the page, to link each question to its run', parseBase)
    .addHelpText(
      'after',
      examples('lessons gift zh > questions.gift', 'lessons gift --exercises 1 2 3 > exercises.gift'),
    )
    .action(async (_format: string, language: Language, { exercises, base }: Options) => {
      const { lessonsAsGift, worksheetsAsGift } = await import('./gift.ts')
      context.stdout(
        await (exercises ? worksheetsAsGift(exercises, language, base) : lessonsAsGift(language, base)),
      )
    })
}

function parseBase(text: string): URL {
  if (/^https?:\/\//i.test(text) && URL.canParse(text)) return new URL(text)
  throw new InvalidArgumentError('It must be an address such as https://example.org/gossip/.')
}
