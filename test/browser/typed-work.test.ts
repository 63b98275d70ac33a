/** Every field that holds a user's own work still has it after a reload, however unfinished the text is. */
import type { Locator } from '@playwright/test'
import { openShare } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

type Step = (page: Page) => Promise<unknown>

/** How a field is filled in, and how it shows that. */
interface Entry {
  enter(field: Locator): Promise<void>
  check(field: Locator): Promise<void>
}

const textOf = (field: Locator) =>
  field.evaluate((element: HTMLInputElement) => element.value ?? element.textContent)

const typed = (text: string): Entry => ({
  enter: (field) => field.fill(text),
  check: (field) => expect.poll(() => textOf(field)).toBe(text),
})
const CHECKED: Entry = { enter: (field) => field.check(), check: (field) => expect(field).toBeChecked() }
const UNCHECKED: Entry = {
  enter: (field) => field.uncheck(),
  check: (field) => expect(field).not.toBeChecked(),
}
const CLOCK_OFFSET: Entry = {
  async enter(field) {
    await field.fill('1.5 s')
    await field.press('Enter')
    await expect(field.page().locator('.import-summary')).toContainText('09:00:03')
  },
  check: (field) => expect(field).toHaveAttribute('aria-valuenow', '1500'),
}
const PRESSED: Entry = {
  enter: (field) => field.click(),
  check: (field) => expect(field).toHaveAttribute('aria-pressed', 'true'),
}
const RAISED_CURVE: Entry = {
  async enter(field) {
    for (const key of ['ArrowUp', 'ArrowUp']) await field.press(key)
  },
  check: (field) => expect(field).toHaveAttribute('aria-valuetext', /\b3.nodes/),
}

interface Place {
  readonly name: string
  readonly address?: string
  /** Runs once, before `show`. */
  readonly prepare?: Step
  /** Brings the fields on screen, also after the reload. */
  readonly show?: Step
  /** Each field's label or locator, and what is entered in it. The last one keeps the focus. */
  readonly fields: readonly (readonly [string | ((page: Page) => Locator), string | Entry])[]
}

const press = (name: string | RegExp) => (page: Page) =>
  page.getByRole('button', { name, exact: true }).click()
const inDialog = (label: string) => (page: Page) =>
  page.getByRole('dialog').getByLabel(label, { exact: true })

const scriptEditor = (page: Page) => page.getByRole('textbox', { name: 'Script editor' })
const kill = (page: Page) => call(page, 'act', { kind: 'kill', node: 3 })

const byRole = (role: Parameters<Page['getByRole']>[0], name: string) => (page: Page) =>
  page.getByRole(role, { name, exact: true })
const inActions = (label: string) => (page: Page) =>
  page.getByRole('form', { name: 'Actions' }).getByLabel(label)

const inLesson = (name: string, lesson: string, ...fields: Place['fields']): Place => ({
  name,
  address: `/?lesson=${lesson}`,
  async show(page) {
    await expect(page.locator('.lesson')).toBeVisible()
    await expect(page.locator('.page')).not.toHaveAttribute('data-preparing')
  },
  fields,
})

const addQuestion = (kind: string) => async (page: Page) => {
  await press('Add this moment')(page)
  await press(/^Edit stop 1/)(page)
  await page.getByLabel('Question (optional)').fill('Who')
  await page.getByLabel('Type of answer').selectOption(kind)
  await press(/^Edit stop 1/)(page)
}

const PLACES: readonly Place[] = [
  {
    name: 'a playlist without a stop',
    address: '/?at=playlist',
    fields: [['Title of the playlist', 'Week ']],
  },
  {
    name: 'a stop with unfinished choices',
    address: '/?at=playlist',
    prepare: addQuestion('choice'),
    show: press(/^Edit stop 1/),
    fields: [
      ['Caption of stop 1', 'The lists'],
      ['Question (optional)', 'Who detects'],
      ['Explanation, shown last (optional)', 'Because'],
      ['Answer 2', 'Nobo'],
    ],
  },
  {
    name: 'a stop with invalid numbers',
    address: '/?at=playlist',
    prepare: addQuestion('number'),
    show: press(/^Edit stop 1/),
    fields: [
      ['The right number', '1.5?'],
      ['To round', 'last'],
    ],
  },
  {
    name: 'an exercise',
    address: '/?lesson=exercise-merge&at=7',
    fields: [
      [(page) => page.getByLabel('n0’s counter'), '12'],
      [(page) => page.getByLabel('n1’s time'), '7o'],
    ],
  },
  {
    name: 'the worksheet',
    address: '/?page=worksheet&at=7',
    fields: [
      ['Push or pull at the end', UNCHECKED],
      [(page) => page.locator('.worksheet-controls').getByRole('textbox'), 'week-'],
    ],
  },
  inLesson('a predicted number', 'rumour', [byRole('slider', 'Your prediction'), '20']),
  inLesson('a predicted choice', 'noticing', [(page) => page.locator('.choice-guess input').last(), CHECKED]),
  inLesson('a predicted node', 'noticing&at=2-ask', [
    (page) => page.locator('.nodes-guess button:enabled').last(),
    PRESSED,
  ]),
  inLesson('a predicted curve', 'rumour&at=2-ask', [
    (page) => page.getByRole('slider', { name: 'Your curve' }),
    RAISED_CURVE,
  ]),
  inLesson('half a predicted order', 'suspicion', [
    (page) => page.locator('.order-guess button').last(),
    PRESSED,
  ]),
  inLesson('a task’s text', 'topology&at=3-ask', [byRole('textbox', 'Your answer'), 'The ring, beca']),
  inLesson('a task’s number', 'rumour&at=3-ask', [byRole('textbox', 'Your answer'), '9 rounds, perh']),
  inLesson('a task’s yes or no', 'clock&at=3-ask', [byRole('radio', 'Yes'), CHECKED]),
  inLesson(
    'a challenge’s action',
    'challenge-undead',
    [byRole('radio', 'Pause'), CHECKED],
    [inActions('Duration'), '37'],
  ),
  {
    name: 'a new experiment',
    address: '/?page=experiments&at=custom',
    show: (page) => page.locator('.measure-fields summary').click(),
    fields: [
      [(page) => page.locator('.measure-settings').getByRole('spinbutton').first(), 'long'],
      [(page) => page.locator('.measure-form').getByRole('spinbutton'), '42'],
      ['Values', '3 7 1x'],
    ],
  },
  {
    name: 'the timeout advisor',
    address: '/?page=experiments&at=timeout',
    fields: [
      ['Nodes', '9'],
      ['Runs for each setting', 'many'],
      ['Your configuration (optional)', 'gossip_lan {\n  suspicion_mult = '],
    ],
  },
  {
    name: 'the logs dialog',
    address: '/?at=logs',
    fields: [[(page) => page.locator('.logs-form textarea'), 'web-1:\n2025/03/04 09:0']],
  },
  {
    name: 'the clocks of pasted logs',
    address: '/?at=logs',
    async prepare(page) {
      const line = '2025/03/04 09:00:02 [INFO] serf: EventMemberFailed: web-2 10.0.0.2'
      await page.locator('.logs-form textarea').fill(`web-1:\n${line}`)
      page.on('dialog', (dialog) => dialog.accept())
    },
    async show(page) {
      await openPage(page, '/?at=logs')
      await press('Replay these lines')(page)
      await page.getByText('Hosts and clocks').click()
    },
    fields: [['Clock offset of web-1', CLOCK_OFFSET]],
  },
  {
    name: 'the question about clocks',
    address: '/?at=logs',
    async prepare(page) {
      const lines = [
        'web-1:\n2025/03/04 09:01:00 [INFO] memberlist: Suspect web-2 has failed, no acks received',
        'web-2:\n2025/03/04 09:00:00 [WARN] memberlist: Refuting a suspect message (from: web-1)',
      ]
      await page.locator('.logs-form textarea').fill(lines.join('\n'))
    },
    async show(page) {
      await openPage(page, '/?at=logs')
      await press('Replay these lines')(page)
    },
    fields: [
      ['Clock offset of web-1', '-1500'],
      ['Clock offset of web-2', '2 mi'],
    ],
  },
  {
    name: 'the lab',
    address: '/?at=lab',
    // `fill` would let the browser replace highlighted text, with inline styles that the page's policy forbids.
    async prepare(page) {
      for (const key of ['ControlOrMeta+a', 'Backspace']) await scriptEditor(page).press(key)
    },
    fields: [[scriptEditor, 'function onRound(']],
  },
  {
    name: 'a script’s settings',
    address: '/?at=lab',
    async prepare(page) {
      for (const name of ['Script settings', 'Add a setting', 'Script settings']) await press(name)(page)
    },
    show: press('Script settings'),
    fields: [
      ['Name of the setting', '2 friends'],
      [(page) => page.locator('.code-declaration').getByRole('spinbutton').last(), 'lots'],
    ],
  },
  {
    name: 'the settings dialog',
    show: (page) => page.getByTitle('Change settings').click(),
    fields: [
      [inDialog('Nodes'), '7'],
      [inDialog('Random seed'), '12x'],
    ],
  },
  {
    name: 'a fault’s form',
    prepare: kill,
    show: (page) => page.locator('.lane-bar > button').click(),
    fields: [[inDialog('Round'), 'soon']],
  },
  { name: 'a run’s caption', show: openShare, fields: [['With a caption', 'n3 is about to']] },
  {
    name: 'a branch’s name',
    async prepare(page) {
      await kill(page)
      await call(page, 'load', { nodes: 3 })
    },
    show: (page) => page.locator('.branches-button').click(),
    fields: [[(page) => page.locator('.branch input').first(), 'My first']],
  },
]

for (const { name, address, prepare, show, fields } of PLACES)
  test(`a reload keeps what was typed in ${name}`, async ({ page }) => {
    const entries = fields.map(([field, entry]) => ({
      field: typeof field === 'string' ? page.getByLabel(field, { exact: true }) : field(page),
      entry: typeof entry === 'string' ? typed(entry) : entry,
    }))
    await openPage(page, address)
    await prepare?.(page)
    await show?.(page)
    for (const { field, entry } of entries) await entry.enter(field)
    await page.reload()
    await show?.(page)
    for (const { field, entry } of entries) await entry.check(field)
  })

test('a reload keeps the run that the student has made in a lesson’s task', async ({ page }) => {
  const slider = page.locator('[data-setting] input[type=range]').first()
  const ready = () => expect(page.locator('.page:not([data-preparing]) .lesson-task')).toBeVisible()
  await openPage(page, '/?lesson=pause&at=2-ask')
  await ready()
  const original = await slider.getAttribute('aria-valuetext')
  await slider.press('End')
  await expect(slider).not.toHaveAttribute('aria-valuetext', original)
  await call(page, 'step', 3)
  const changed = await slider.getAttribute('aria-valuetext')
  await page.reload()
  await ready()
  await expect(slider).toHaveAttribute('aria-valuetext', changed)
  await press('‹ Back')(page)
  await expect(page.locator('.page:not([data-preparing]) .lesson-why')).toBeVisible()
  await expect(page.locator('.lesson-away')).toBeHidden()
})

test('closing a dialog discards its changes, also those from before a reload', async ({ page }) => {
  const nodes = inDialog('Nodes')(page)
  const open = () => page.getByTitle('Change settings').click()
  await openPage(page)
  await open()
  const original = await nodes.inputValue()
  await nodes.fill('7x')
  await page.reload()
  await open()
  await expect(nodes).toHaveValue('7x')
  await press('Cancel')(page)
  await open()
  await expect(nodes).toHaveValue(original)
})

test('a pasted configuration is read again, stays in its tab, and is offered as a file if it is too long to keep', async ({
  page,
}) => {
  const text = page.getByLabel('Your configuration')
  await openPage(page, '/?page=experiments&at=timeout')
  await text.fill('encrypt = "hunter2"\ngossip_lan {\n  suspicion_mult = 2\n}')
  await page.reload()
  await expect(page.getByRole('row', { name: 'suspicion_mult 2 line 3' })).toBeVisible()
  expect(await page.evaluate(() => JSON.stringify([{ ...localStorage }, history.state]))).not.toContain(
    'hunter2',
  )
  expect(new URL(page.url())).toMatchObject({ search: '?page=experiments&at=timeout', hash: '' })

  const warning = page.getByText('Your work is not saved')
  await text.fill(`# ${'x'.repeat(1_000_000)}`)
  await expect(warning).toBeVisible()
  await text.clear()
  await expect(warning).toBeHidden()
  expect(await page.evaluate(() => JSON.stringify({ ...sessionStorage }))).not.toContain('hunter2')
})

test('a reload does not turn an exercise’s solution into the student’s own', async ({ page }) => {
  await openPage(page, '/?lesson=exercise-merge&at=7')
  await press('Check')(page)
  await page.getByRole('button', { name: /solution/i }).click()
  await page.reload()
  await expect(page.locator('.blank-key')).toHaveCount(12)
})
