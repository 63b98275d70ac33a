/** What the galleries' pictures are taken from. Bundled, because Node cannot import TypeScript. */
export { QUESTIONS } from '../../../src/app/experiments/questions.ts'
export { LESSONS } from '../../../src/lessons/registry.ts'
