import * as grading from '../../src/features/lab/grading/grade.ts'
import { BASIC_TESTS } from '../../src/features/lab/grading/test-names.ts'

// Read now, because a test may replace the export with `gradeWithoutFigures`.
const { gradeScript } = grading

type Request = Omit<grading.GradeRequest, 'task'>
type Results = grading.Grade['tests']

const cache = new Map<string, Results>()

/** Runs the lab's real tests, once for each request. It skips the figures, whose four runs cost more than most tests. */
export function gradeWithoutFigures(request: Request): grading.Grade {
  const key = JSON.stringify(request)
  const tests = cache.get(key) ?? resultsOf(request)
  cache.set(key, tests)
  const passed = tests.every(({ status }) => status === 'passed')
  return { passed, tests: structuredClone(tests), figures: null }
}

/** Progress is reported before each test. So this asks for one test more, and stops the grading there. */
function resultsOf({ tests = BASIC_TESTS, ...request }: Request): Results {
  const done = new Error('every test has its result')
  let results: Results = []
  try {
    gradeScript({ ...request, tests: [...tests, 'join'] }, (soFar) => {
      results = soFar.tests.slice(0, -1)
      if (results.every(({ status }) => status !== 'pending')) throw done
    })
  } catch (error) {
    if (error !== done) throw error
  }
  return results
}
