// How the command is told what to do.
import { parseArgs } from 'node:util'
import { giveUp } from '../project.mjs'

export const USAGE = `npm run mutants -- [PATHS] [--tests test/core] [--sample 300] [--seed 1] [--list] [--at-least 90] [--budget 3] [--again] [--listed] [--jobs 2]

PATHS       files or folders; left out, all that compute without a page
--tests     a file or folder, also several times: no other tests are tried, which takes seconds
--sample    so many of the mutants, drawn by chance with --seed
--list      shows the mutants and tries none
--at-least  fails when a smaller share, in percent, is killed
--budget    how many seconds of tests a mutant gets, the quickest first
--again     tries only those that no test noticed when they were tried last
--listed    tries those that test/mutants.json excuses, too, and fails when a test kills one
--jobs      how many processes at once`

/** A number that is not below `least`. @param {string} text @param {number} least */
const numberFrom = (text, least) => {
  const number = Number(text)
  return number >= least ? number : giveUp(`${text} is no number from ${least} on.\n\n${USAGE}`)
}

const parsed = () => {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        sample: { type: 'string' },
        seed: { type: 'string', default: '1' },
        'at-least': { type: 'string', default: '0' },
        budget: { type: 'string', default: '3' },
        list: { type: 'boolean', default: false },
        again: { type: 'boolean', default: false },
        listed: { type: 'boolean', default: false },
        jobs: { type: 'string' },
        tests: { type: 'string', multiple: true, default: [] },
      },
    })
  } catch {
    return giveUp(USAGE)
  }
}

/** What the command line asks for. */
export const wishes = () => {
  const { values, positionals: paths } = parsed()
  const { sample, seed, 'at-least': atLeast, budget, jobs, tests, list, again, listed: withListed } = values
  return {
    paths,
    tests,
    list,
    again,
    withListed,
    sample: sample === undefined ? null : numberFrom(sample, 1),
    seed: numberFrom(seed, 0),
    atLeast: numberFrom(atLeast, 0),
    budget: numberFrom(budget, 0),
    jobs: jobs === undefined ? null : numberFrom(jobs, 1),
  }
}
