// Stands in for the `grade` command's child process. A comment in each script says what becomes of it, so no test runs.
export function gradeScript({ scenario, tests }) {
  const { text } = scenario.code
  if (text.includes('// hangs')) return new Promise(() => {})
  if (text.includes('// dies')) process.kill(process.pid, 'SIGKILL')
  return gradeByComment({ scenario, tests })
}

export function gradeByComment({ scenario, tests }) {
  const { text } = scenario.code
  const count = Number(/\/\/ passes (\d)/.exec(text)?.[1] ?? tests.length)
  const results = tests.map((name, index) => ({ name, status: index < count ? 'passed' : 'failed' }))
  return { passed: count >= tests.length, tests: results, figures: null }
}
