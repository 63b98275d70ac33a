import type { KnipConfig } from 'knip'

// A path that ends in `!` also counts in `knip --production`, which leaves out the tests.
export default {
  entry: [
    'src/{main.tsx,index.ts,cli/main.ts,element/index.ts}!',
    // These are loaded by their paths.
    'scripts/docs/{figures/split.ts,parameter-reference.ts}',
    'scripts/scorm/{lesson.js,package.ts}',
    'test/bench/main.ts',
    'test/bench/page/page.ts!',
    'test/engines/entry.ts',
    'test/model/subscription-cases.tsx',
    'test/sim/core/type-cases.ts',
    'test/support/build.ts',
  ],
  project: ['src/**!', '{scripts,test}/**'],
  // Knip reports unused style sheets only if it has a compiler for them. Ours import nothing.
  compilers: { css: () => '' },
  ignoreBinaries: ['nginx', 'apt-get', 'parallel'],
} satisfies KnipConfig
