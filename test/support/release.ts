import { readFileSync } from 'node:fs'
import { inProject } from '../../scripts/project.mjs'

const recorded = readFileSync(inProject('test/published/release-03e52e71.json'), 'utf8')

/** What release 03e52e71 wrote, and what its readers returned. They called the view state `looks`. */
export const release = JSON.parse(recorded.replaceAll('"looks":', '"viewState":'))
