export default {
  testRunner: 'vitest',
  // Stryker rewrites tsconfig.json through the compiler API, which TypeScript 7 does not have. Ours needs no rewriting.
  tsconfigFile: '',
  disableTypeChecks: false,
  // A mutant in a module's top level would have to run every test that imports the module.
  ignoreStatic: true,
  ignorePatterns: ['.cache', 'dist', 'dist-file', 'test-results'],
  tempDirName: '.cache/stryker',
  dryRunTimeoutMinutes: 20,
  reporters: ['clear-text', 'progress', 'html'],
  clearTextReporter: { reportTests: false },
  htmlReporter: { fileName: '.cache/mutation-report.html' },
}
