import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { strFromU8, unzipSync } from 'fflate'
import { inProject, root } from '../../scripts/project.mjs'
import { LESSONS } from '../../src/lessons/registry.ts'
import { expect, test } from './fixture.ts'

const PLATFORM = 'http://platform.test'

test('on a learning platform the lessons are listed, and a completed one is reported', async ({ page }) => {
  test.setTimeout(180_000)
  const made = spawnSync(process.execPath, ['scripts/scorm.mjs'], { cwd: root, encoding: 'utf8' })
  const files = unzipSync(readFileSync(inProject(made.stdout.trim().split('\n').at(-1) ?? '')))
  const contents = strFromU8(files['imsmanifest.xml'] ?? new Uint8Array())
  const [, query = ''] = /parameters="(\?lesson=pause[^"]*)"/.exec(contents) ?? []
  expect(contents.match(/<item /g)).toHaveLength(LESSONS.length)

  await page.route(`${PLATFORM}/**`, (route) => {
    const name = new URL(route.request().url()).pathname.slice(1)
    const file = files[name]
    if (name !== '' && file === undefined) return route.fulfill({ status: 404 })
    const contentType = name.endsWith('.js') ? 'text/javascript' : 'text/html; charset=utf-8'
    const frame = `<link rel="icon" href="data:,"><iframe src="lesson.html${query}" width="1200" height="700"></iframe>`
    return route.fulfill({ contentType, body: file ? Buffer.from(file) : frame })
  })
  // A platform sees only the SCORM 1.2 calls and their order.
  await page.addInitScript(() => {
    if (window !== top) return
    const calls: string[] = []
    const say =
      (name: string, answer: string) =>
      (...args: readonly string[]) => {
        calls.push([name, ...args].join(' ').trim())
        return answer
      }
    Object.assign(window, {
      calls,
      API: {
        LMSInitialize: say('begin', 'true'),
        LMSGetValue: say('get', 'not attempted'),
        LMSSetValue: say('set', 'true'),
        LMSCommit: say('save', 'true'),
        LMSFinish: say('end', 'true'),
      },
    })
  })
  const calls = () => page.evaluate(() => (window as unknown as { readonly calls: string[] }).calls)

  await page.goto(PLATFORM)
  const playground = page.frameLocator('iframe').frameLocator('iframe')
  await expect(playground.locator('.lesson h2')).toBeVisible({ timeout: 30_000 })
  const started = ['begin', 'get cmi.core.lesson_status', 'set cmi.core.lesson_status incomplete']
  expect(await calls()).toEqual(started)

  // Taking every offered step completes the lesson.
  const step = playground.locator('.lesson-foot :is(.prime:enabled, .quiet)').first()
  const isTold = async () => (await calls()).length > started.length
  await expect(async () => {
    if (!(await isTold())) await step.click({ timeout: 1000 })
    expect(await isTold()).toBe(true)
  }).toPass({ timeout: 90_000 })
  expect(await calls()).toEqual([...started, 'set cmi.core.lesson_status completed', 'save'])
  await page.evaluate(() => document.querySelector('iframe')?.remove())
  await expect.poll(async () => (await calls()).slice(-2).join('; ')).toMatch(/_time 0000:0\d:\d\d; end$/)
})
