import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { inProject } from '../../scripts/project.mjs'

const jobsOf = (path) => parse(readFileSync(inProject(path), 'utf8')).jobs

test('the page is deployed only after npm test, Knip and the property tests', () => {
  const jobs = jobsOf('.github/workflows/pages.yml')
  const steps = jobs.deploy.needs
    .map((name) => jobs[name])
    .flatMap((job) => (job.uses ? Object.values(jobsOf(job.uses)) : job))
    .flatMap(({ steps }) => steps)
  expect(steps).toContainEqual({ run: 'npm test' })
  expect(steps).toContainEqual({ run: 'npx knip --no-progress' })
  expect(steps).toContainEqual({ run: 'npx vitest run', env: { TEST_SAMPLE: 0.1 } })
})
