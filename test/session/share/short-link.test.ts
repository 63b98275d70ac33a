import { deflateSync, inflateSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { answersName } from '../../../src/features/course/page/contents/answered.ts'
import {
  customLessonFragment,
  readCustomLessonFragment,
} from '../../../src/features/course/page/playlist/custom-lesson.ts'
import { holdsScript, loadSubmission } from '../../../src/features/lab/cli/submission.ts'
import { simulate } from '../../../src/index.ts'
import { deflate, inflate } from '../../../src/session/share/deflate.ts'
import {
  readFragment,
  readLink,
  toBase64Url,
  writeFragment,
  writeLink,
} from '../../../src/session/share/link.ts'
import { shortenLink } from '../../../src/session/share/short-link.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { protocolListingOf } from '../../../src/sim/script/listings/registry.ts'
import { submission } from '../../features/lab/grading/submissions.ts'
import { CASES, slowTest } from '../../support/cases.ts'
import { scenarioOf } from '../../support/play.ts'
import { cases } from '../../support/scenarios.ts'

const PAGE = 'https://example.org/gossip/?locale=zh'
/** Makes any link long enough to be deflated. */
const LONG_PAGE = `${PAGE}&${'x'.repeat(2000)}`
const SWIM = scenarioOf({ protocol: 'swim', nodes: 4, code: { text: protocolListingOf('swim').text } })

const runFragment = (scenario) =>
  writeFragment({ scenario, tick: 0, viewState: {}, digest: null }, WORKER_REGISTRY)
const playlistFragment = (scenarios, title = 'Lecture') =>
  customLessonFragment({ title, questions: scenarios.map((scenario) => ({ scenario, asked: 20 })) })
const digestOf = (scenario) => simulate(scenario, { rounds: 6 }).digest
const errorOf = (link: string) => readLink(link).error?.code

test('scenarios and playlists have the same digests through both kinds of link', async () => {
  const scenarios = fc.array(
    cases().map(({ scenario }) => scenario),
    { minLength: 1, maxLength: 3 },
  )
  await fc.assert(
    fc.property(scenarios, fc.string({ unit: 'grapheme' }), (stops, title) => {
      const digests = stops.map(digestOf)
      const plain = [LONG_PAGE + runFragment(stops[0]), LONG_PAGE + playlistFragment(stops, `课 ${title}`)]
      const short = plain.map(shortenLink)
      expect(short.map((link) => new URL(link).hash.slice(0, 6))).toEqual(['#runz=', '#askz='])
      for (const [run, playlist] of [plain, short]) {
        expect(digestOf(readFragment(run, WORKER_REGISTRY).value.scenario)).toBe(digests[0])
        const { questions } = readCustomLessonFragment(playlist, WORKER_REGISTRY).value.lesson
        expect(questions.map(({ scenario }) => digestOf(scenario))).toEqual(digests)
      }
      expect(answersName('own', short[1])).toBe(answersName('own', plain[1]))
    }),
    { numRuns: 1 + CASES.costly * 3, examples: [[[SWIM, SWIM], '']] },
  )
})

test('only a link of more than 2,000 characters is deflated, and only once', () => {
  const fragment = writeLink('plan', JSON.stringify({ a: 'b'.repeat(900) }))
  const linkOf = (length: number) => LONG_PAGE.slice(0, length - fragment.length) + fragment
  expect(shortenLink(linkOf(2000))).toBe(linkOf(2000))
  const [page, digits] = shortenLink(linkOf(2001)).split('#planz=')
  expect(page + writeLink('plan', inflateSync(Buffer.from(digits, 'base64url')).toString())).toBe(
    linkOf(2001),
  )
  const short = shortenLink(PAGE + runFragment(SWIM))
  expect([shortenLink(short), shortenLink(LONG_PAGE)]).toEqual([short, LONG_PAGE])
})

test('a run with SWIM’s listing fits in a mail, and so do five stops of it', () => {
  expect(shortenLink(PAGE + runFragment(SWIM)).length).toBeLessThan(4000)
  expect(shortenLink(PAGE + playlistFragment(Array(5).fill(SWIM))).length).toBeLessThan(5000)
})

test('grade reads a deflated link in a student’s report', () => {
  const scenario = scenarioOf({ protocol: 'own', code: { text: submission('stories/zombie'), declares: {} } })
  const report = {
    path: 'ada.html',
    text: `<a href="${shortenLink(LONG_PAGE + runFragment(scenario))}">My run</a>`,
  }
  expect(holdsScript(report)).toBe(true)
  expect(loadSubmission(report, false)).toEqual(scenario)
  expect(() => loadSubmission({ ...report, text: report.text.slice(0, -99) }, false)).toThrow(
    'The link was cut short.',
  )
})

test('a deflated link holds as much as a plain one, and no more', () => {
  const errors = (length: number) => {
    const json = JSON.stringify({ a: 'b'.repeat(length - 8) })
    return [writeLink('run', json), `#runz=${deflateSync(json).toString('base64url')}`].map(errorOf)
  }
  expect(errors(149_996)).toEqual([undefined, undefined])
  expect(errors(149_997)).toEqual(['too-long', 'link-inflates-too-far'])
  const bomb = deflateSync(Buffer.alloc(20_000_000)).toString('latin1')
  expect(inflate(bomb, 150_000).binary.length).toBeLessThan(1_250_000)
})

slowTest('a deflated link that was cut says so, and one that was changed never opens', () => {
  const link = shortenLink(PAGE + runFragment(SWIM))
  const start = link.indexOf('#')
  for (let at = start + 2; at < link.length - 10; at += at < start + 20 ? 1 : 31) {
    expect(errorOf(link.slice(0, at))).toBe('link-cut-short')
    for (const typo of ['', link[at] === 'A' ? 'B' : 'A'])
      expect(errorOf(link.slice(0, at) + typo + link.slice(at + 1))).toMatch(/^link-(damaged|cut-short)$/)
  }
})

/** Finds content whose deflated digits have this ending. */
function deflatedEndingIn(ending: string, base: object = {}) {
  for (let n = 0; ; n++) {
    const content = { ...base, title: `${n}${'a'.repeat(n % 997)}` }
    const digits = toBase64Url(deflate(JSON.stringify(content)))
    if (digits.endsWith(ending)) return { content, digits }
  }
}

describe.each(['-', '_', '_-'])('a deflated link that ends in %s', (ending) => {
  const { content, digits } = deflatedEndingIn(ending)
  const rest = digits.slice(0, -ending.length)

  test.each(['run', 'plan', 'ask'] as const)('is never made for #%s', (kind) => {
    const link = shortenLink(LONG_PAGE + writeLink(kind, JSON.stringify(content)))
    expect(link).toMatch(/[a-z\d]$/i)
    const bytes = Buffer.from(link.split(`#${kind}z=`)[1], 'base64url')
    expect(JSON.parse(inflateSync(bytes).toString())).toEqual(content)
    expect(readLink(link).value).toEqual(content)
  })

  test('opens without that ending, whatever follows', () => {
    for (const after of ['', ending, ending[0], ').', '\nThanks, Ada', '">My run</a>', '&utm_source=mail'])
      expect(readLink(`#askz=${rest}${after}`).value).toEqual(content)
  })

  test('is refused if it has lost more, or if its checksum differs', () => {
    expect(errorOf(`#runz=${rest.slice(0, -1)}`)).toBe('link-damaged')
    for (let at = digits.length - 5; at < rest.length; at++) {
      const changed = rest.slice(0, at) + (rest[at] === 'A' ? 'B' : 'A') + rest.slice(at + 1)
      expect(errorOf(`#runz=${changed}`)).toBe('link-damaged')
    }
  })
})

test('a deflated link that has lost a last letter is refused', () => {
  expect(errorOf(`#runz=${deflatedEndingIn('x').digits.slice(0, -1)}`)).toBe('link-damaged')
})

test('grade reads a link that has lost its last hyphen', () => {
  const scenario = scenarioOf({ protocol: 'own', code: { text: submission('stories/zombie'), declares: {} } })
  const { digits } = deflatedEndingIn('-', { scenario, rules: 9 })
  const text = `<a href="${PAGE}#runz=${digits.slice(0, -1)}">My run</a>-`
  expect(loadSubmission({ path: 'ada.html', text }, false)).toEqual(scenario)
})
