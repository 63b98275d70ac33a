// Which tests failed, and how each of them puts it, read from the reports of their runners: what a long log ends with.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { inProject } from './project.mjs'

/** @typedef {{ ok: boolean, title: string, tests: { results: { error?: { message?: string } }[] }[] }} Spec */
/** @typedef {{ title: string, specs?: Spec[], suites?: Suite[] }} Suite */
/** @typedef {{ status: string, fullName: string, failureMessages?: string[] }} Assertion */
/** @typedef {{ name: string, status: string, message?: string, assertionResults: Assertion[] }} TestFile */

/** Runners colour what they say. */
const colours = new RegExp(`${String.fromCharCode(27)}\\[[0-9;]*m`, 'g')

/**
 * @param {string} name
 * @param {string | undefined} message
 */
const line = (name, message = '') => `${name}: ${message.replace(colours, '').trim().split('\n')[0]}`

/**
 * A file that could not be loaded has no tests, and says itself what is wrong.
 * @param {TestFile} file
 */
const inFile = ({ name, status, message, assertionResults }) =>
  assertionResults.length === 0 && status === 'failed'
    ? [line(name, message)]
    : assertionResults
        .filter((test) => test.status === 'failed')
        .map((test) => line(test.fullName, test.failureMessages?.[0]))

/**
 * @param {Suite} suite
 * @returns {string[]}
 */
const inSuite = ({ title, specs = [], suites = [] }) => [
  ...specs
    .filter(({ ok }) => !ok)
    .map((spec) => {
      const errors = spec.tests.flatMap(({ results }) => results.flatMap(({ error }) => error ?? []))
      return line(`${title} › ${spec.title}`, errors[0]?.message)
    }),
  ...suites.flatMap(inSuite),
]

/**
 * One line for each test that failed, from the report of Vitest or Playwright.
 * @param {{ testResults?: TestFile[], suites?: Suite[] }} report
 */
export const failuresIn = ({ testResults = [], suites = [] }) => [
  ...testResults.flatMap(inFile),
  ...suites.flatMap(inSuite),
]

/** The same from all reports that the runners have left. */
export const allFailures = () => {
  const folder = inProject('.cache/reports')
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.json')) : []
  return names.flatMap((name) => failuresIn(JSON.parse(readFileSync(`${folder}/${name}`, 'utf8'))))
}
