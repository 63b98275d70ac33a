import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import type { FrameLocator } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { inProject, root } from '../../scripts/project.mjs'
import { expect, test } from './fixture.ts'

const PLATFORM = 'http://platform.test'

/** A platform's player, on an independent runtime. `launch` takes what an earlier session left. */
const PLAYER = `<link rel="icon" href="data:,"><script src="runtime.js"></script><body><script>
  function launch(query, record) {
    window.API = new Scorm12API({ logLevel: 4 })
    API.loadFromJSON({ cmi: { ...record, core: { ...record?.core, student_id: 'ada' } } })
    document.body.innerHTML = '<iframe src="lesson.html' + query + '" width="1200" height="700"></iframe>'
  }
</script>`

/** Takes every offered step until the lesson shows a text. */
async function stepUntil(playground: FrameLocator, text: string): Promise<void> {
  const step = (lesson: HTMLElement, wanted: string): boolean => {
    if (lesson.textContent.includes(wanted)) return true
    lesson.querySelector<HTMLElement>('.lesson-foot :is(.prime:enabled, .quiet)')?.click()
    return false
  }
  await expect
    .poll(() => playground.locator('.lesson').evaluate(step, text), { timeout: 120_000, intervals: [200] })
    .toBe(true)
}

test('a student stops, resumes in an empty browser, and is credited with two lessons', async ({ page }) => {
  test.setTimeout(300_000)
  const made = spawnSync(process.execPath, ['scripts/scorm/build-scorm.mjs'], { cwd: root, encoding: 'utf8' })
  expect(made.stderr).toMatch(/Grading method → Learning objects.*\n$/)
  const files = unzipSync(readFileSync(inProject(made.stdout.trim().split('\n').at(-1) ?? '')))
  files['runtime.js'] = readFileSync(inProject('node_modules/scorm-again/dist/scorm12.js'))
  await page.route(`${PLATFORM}/**`, (route) => {
    const name = new URL(route.request().url()).pathname.slice(1)
    const file = files[name]
    if (name !== '' && file === undefined) return route.fulfill({ status: 404 })
    const contentType = name.endsWith('.js') ? 'text/javascript' : 'text/html; charset=utf-8'
    return route.fulfill({ contentType, body: file ? Buffer.from(file) : PLAYER })
  })
  await page.goto(PLATFORM)
  const manifest = strFromU8(files['imsmanifest.xml'] ?? new Uint8Array())
  const launch = (lesson: string, record?: object) => {
    const [, query] = new RegExp(`"lesson-${lesson}".*parameters="(.*)"`).exec(manifest) ?? []
    return page.evaluate(`launch('${query}', ${JSON.stringify(record)})`)
  }
  const record = () => page.evaluate<{ core: object }>('API.renderCMIToJSONObject().cmi')
  const stop = async () => {
    await page.evaluate(() => document.querySelector('iframe')?.remove())
    await expect.poll(() => page.evaluate('API.isTerminated()')).toBe(true)
    return record()
  }
  const playground = page.frameLocator('iframe').frameLocator('iframe')

  await launch('watchman')
  await playground.getByRole('slider', { name: 'Your prediction' }).fill('3000', { timeout: 60_000 })
  await stepUntil(playground, 'Which failures will the others detect')
  const stopped = await stop()
  expect(stopped.core).toMatchObject({ lesson_status: 'incomplete', exit: 'suspend' })

  await page.evaluate(() => {
    localStorage.clear()
    sessionStorage.clear()
  })
  await launch('watchman', stopped)
  await expect(playground.locator('.lesson h2')).toContainText('Which failures', { timeout: 60_000 })
  const answers = await page.evaluate(() => localStorage.getItem('gossip-playground-answered-watchman'))
  expect(answers).toContain('"guess":[3000]')
  await stepUntil(playground, 'Next lesson')
  await playground.getByRole('button', { name: /^Next lesson/ }).click()
  await expect(playground.getByText('Next lesson')).toBeHidden()
  await stepUntil(playground, 'Next lesson')
  await expect(page.frameLocator('iframe').getByRole('status')).toContainText('Completeness and accuracy')
  expect(await stop()).toMatchObject({
    core: { lesson_status: 'completed' },
    objectives: {
      0: { id: 'watchman', status: 'completed' },
      1: { id: 'completeness', status: 'completed' },
    },
  })

  await launch('completeness')
  await expect.poll(async () => (await record()).core).toMatchObject({ lesson_status: 'completed' })

  // A written answer that is too long for the platform pushes out no prediction.
  await page.evaluate(() => {
    const long = { savedAt: Date.now(), answers: [], practice: 'rounds '.repeat(600) }
    localStorage.setItem('gossip-playground-answered-rumour', JSON.stringify(long))
  })
  const suspended = () => page.evaluate<string>('API.cmi.suspend_data')
  await expect.poll(suspended).toContain('"rumour":{')
  expect(await suspended()).toContain('"guess":[3000]')
  await expect(page.frameLocator('iframe').getByRole('status')).toContainText('only in this browser')
})
