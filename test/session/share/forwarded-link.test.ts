import { readFileSync } from 'node:fs'
import { deflateSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { repairUrl } from '../../../src/app/browser/forwarded-url.ts'
import { readRoute } from '../../../src/app/route.ts'
import { readCustomLessonFragment } from '../../../src/features/course/page/playlist/custom-lesson.ts'
import { readPlan } from '../../../src/features/experiments/sweep/plan.ts'
import { simulate } from '../../../src/index.ts'
import {
  type LinkKind,
  linkKindOf,
  readFragment,
  readLink,
  writeLink,
} from '../../../src/session/share/link.ts'
import { createRng } from '../../../src/sim/core/math/rng.ts'
import type { Result } from '../../../src/sim/core/result.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { CASES } from '../../support/cases.ts'
import { mutateLink } from '../../support/mutated-links.ts'

const release = JSON.parse(readFileSync('test/published/release-03e52e71.json', 'utf8'))
const PAGE = 'https://example.org/gossip/'
const KINDS: readonly LinkKind[] = ['run', 'plan', 'ask', 'crowd']

/** Changes the fragment, without its #. */
type Rewrite = (text: string) => string

const wraps = fc
  .tuple(
    fc.integer({ min: 3, max: 78 }),
    fc.constantFrom('\n', '\r\n', ' ', '\r\n> ', '\n> > ', '\n&gt; ', '<wbr>', '\u200b', '\u00a0', '\n\t'),
  )
  .map(
    ([width, gap]): Rewrite =>
      (text) =>
        text.replace(new RegExp(`.{${width}}`, 'g'), `$&${gap}`),
  )
const endings = fc
  .constantFrom(
    ...['.', ')', ').', ',', '>', ']', '"', '!', '?', '。', '）', '…', '/', '==', '_', '**', ' Regards, Ana'],
    ...['&utm_source=mail', '?utm_source=chat&utm_medium=x', '&amp;fbclid=IwAR-0_x', '#xtor=RSS-1'],
  )
  .map(
    (ending): Rewrite =>
      (text) =>
        text + ending,
  )
const escapes = fc.constantFrom<Rewrite>(
  encodeURIComponent,
  (text) => encodeURIComponent(encodeURIComponent(text)),
  (text) => encodeURIComponent(`#${text}`),
  (text) => text.replaceAll('&', '&amp;').replace('=', '&#61;'),
  (text) =>
    [...new TextEncoder().encode(text)].map((byte) => `%${byte.toString(16).padStart(2, '0')}`).join(''),
)
const optional = (rewrites: fc.Arbitrary<Rewrite>) =>
  fc.option(rewrites, { nil: (text: string) => text, freq: 3 })
const starts = fc.constantFrom('#', '?utm_source=mail#', '?locale=zh%23', '?locale=zh%2523', '%23')

/** Forwards a fragment, and returns the URL that the page then works with. */
const forwardings = fc
  .tuple(starts, optional(wraps), optional(endings), optional(escapes))
  .map(([start, ...rewrites]) => (fragment: string) => {
    const text = rewrites.reduce((sofar, rewrite) => rewrite(sofar), fragment.slice(1))
    // A program that encodes the first # encodes the others too.
    const href = PAGE + start + (start.endsWith('#') ? text : encodeURIComponent(text))
    return new URL(repairUrl(new URL(href).href))
  })

const contents = fc.dictionary(fc.string(), fc.oneof(fc.string({ unit: 'grapheme' }), fc.jsonValue()))

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error.code)
  return result.value
}

type ScenarioLink = readonly [contentOf: (scenario: object) => object, scenarioIn: (hash: string) => unknown]

const RUN_LINK: ScenarioLink = [
  (scenario) => ({ scenario }),
  (hash) => unwrap(readFragment(hash, WORKER_REGISTRY)).scenario,
]
/** How each kind of link holds a scenario, and how the page gets it back. */
const SCENARIO_LINKS: Readonly<Record<LinkKind, ScenarioLink>> = {
  run: RUN_LINK,
  crowd: RUN_LINK,
  plan: [
    (scenario) => ({ measure: 'noticing', scenario, across: { name: 'nodes', values: [4] } }),
    (hash) => unwrap(readPlan(unwrap(readLink(hash)), WORKER_REGISTRY)).cells[0]?.scenario,
  ],
  ask: [
    (scenario) => ({ ...release.lesson, questions: [{ ...release.lesson.questions[1], scenario }] }),
    (hash) => unwrap(readCustomLessonFragment(hash, WORKER_REGISTRY)).lesson.questions[0]?.scenario,
  ],
}

describe('a forwarded link', () => {
  test('of any kind holds what it held', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...KINDS), contents, forwardings, (kind, content, forward) => {
        const json = JSON.stringify(content)
        const { hash, pathname, search } = forward(writeLink(kind, json))
        expect(linkKindOf(hash)).toBe(kind)
        expect(readLink(hash)).toEqual({ ok: true, value: JSON.parse(json) })
        expect(pathname).toBe('/gossip/')
        expect(readRoute({ search, hash }).lesson).toBe(kind === 'ask' ? 'own' : null)
      }),
      { numRuns: CASES.plain },
    )
  })

  test('that is deflated holds what it held', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...KINDS), contents, forwardings, (kind, content, forward) => {
        const json = JSON.stringify(content)
        const { hash } = forward(`#${kind}z=${deflateSync(json).toString('base64url')}`)
        expect(linkKindOf(hash)).toBe(kind)
        expect(readLink(hash)).toEqual({ ok: true, value: JSON.parse(json) })
      }),
      { numRuns: CASES.plain },
    )
  })

  test.each([release.crowdLink.fragment, release.planLink, release.lessonLink])(
    'that was published holds what it held (%#)',
    async (fragment) => {
      const value = JSON.parse(Buffer.from(fragment.replace(/^.*=/, ''), 'base64url').toString())
      await fc.assert(
        fc.property(forwardings, (forward) => {
          expect(readLink(forward(fragment).hash)).toEqual({ ok: true, value })
        }),
      )
    },
  )

  test.each(KINDS)('gives the same digest (%s)', async (kind) => {
    const [contentOf, scenarioIn] = SCENARIO_LINKS[kind]
    await fc.assert(
      fc.property(fc.nat(), forwardings, (seed, forward) => {
        const scenario = { nodes: 4, seed, actions: [{ at: 10, kind: 'kill', node: 1 }] }
        const { hash } = forward(writeLink(kind, JSON.stringify(contentOf(scenario))))
        expect(simulate(scenarioIn(hash), { rounds: 3 }).digest).toBe(
          simulate(scenario, { rounds: 3 }).digest,
        )
      }),
      { numRuns: 30 },
    )
  })

  test.each([
    ['a mail', 'See <https://example.org/#run=eyJh\n> IjoxfQ>.\n> Ana'],
    ['quoted-printable text', '#run=3DeyJh=\r\nIjoxfQ'],
    ['a redirect', 'https://safe.example/?url=https%3A%2F%2Fexample.org%2F%23run%3DeyJhIjoxfQ&data=05'],
    ['a form, with spaces as plus', '#run=eyJh+IjoxfQ'],
    ['a fragment with a parameter in front', '#utm_source=x&run=eyJhIjoxfQ'],
  ])('is found in %s', (_, text) => {
    expect(readLink(text)).toEqual({ ok: true, value: { a: 1 } })
  })

  test('may be made by hand with ordinary base64', () => {
    const value = { a: '???>>>~~~' }
    expect(readLink(`#run=${btoa(JSON.stringify(value, null, 2))}`)).toEqual({ ok: true, value })
  })

  test.each([
    ['?lesson=rumour.', '?lesson=rumour'],
    ['?lesson=rumour&amp;at=2-ask).', '?lesson=rumour&at=2-ask'],
    ['?lesson=rumour?utm_source=x', '?lesson=rumour&utm_source=x'],
    ['?lesson%3Drumour%26at%3D2-ask', '?lesson=rumour&at=2-ask'],
    ['?les%20%3E%20son=own#ask=e30', '?lesson=own#ask=e30'],
    ['?lesson=own%23ask%3De30', '?lesson=own#ask%3De30'],
    ['?embed=1&amp;amp;hide=panel#run=e30', '?embed=1&hide=panel#run=e30'],
  ])('with the query %s opens %s', (given, repaired) => {
    expect(repairUrl(PAGE + given)).toBe(PAGE + repaired)
  })

  test.each(['', '#help', '?hide=panel%2Cspeed&signature=a%2Bb%3D%23c#run=e30', '?page=lessons'])(
    'that arrived whole is left alone (%j)',
    (rest) => expect(repairUrl(PAGE + rest)).toBe(PAGE + rest),
  )
})

describe('a link that was cut short', () => {
  test.each(KINDS)('says so wherever it was cut (%s)', (kind) => {
    const fragment = writeLink(kind, JSON.stringify({ a: { b: '}"\\中' }, c: [1, {}] }))
    for (let length = 2; length < fragment.length; length++)
      for (const ending of ['', '…', ').', '&utm_source=mail']) {
        if (length <= kind.length + 1 && ending.startsWith('&')) continue
        const cut = fragment.slice(0, length) + ending
        expect(linkKindOf(cut), cut).toBe(kind)
        expect(readLink(cut), cut).toMatchObject({ error: { code: 'link-cut-short' } })
      }
  })

  test('inside its kind says so after the browser has escaped the ellipsis', () => {
    expect(readLink(new URL(`${PAGE}#pla…`).hash)).toMatchObject({ error: { code: 'link-cut-short' } })
  })

  test.each(['#', '#help', '#plant', '#a1', 'colour=%23c'])('is not what %j is', (text) => {
    expect(linkKindOf(text)).toBeNull()
  })
})

test('a mutated link of any kind is read or refused, and never throws', () => {
  const rng = createRng(2, 0, 0, 'mutated links')
  for (let i = 0; i < CASES.plain; i++) {
    const fragment = mutateLink(rng).replace('run', KINDS[i % KINDS.length] as string)
    const read = readLink(new URL(repairUrl(PAGE + fragment)).hash)
    expect(read.ok ? 'read' : read.error.code).toMatch(/^(read|link-cut-short|link-damaged)$/)
  }
})

test.each(['key.', 'key)', 'key%252Cendgame'])(
  'a worksheet without %s still leaves out its key',
  (without) => {
    const { searchParams } = new URL(repairUrl(`https://example.org/?page=worksheet&at=7&without=${without}`))
    expect(searchParams.get('without').split(',')).toContain('key')
  },
)
