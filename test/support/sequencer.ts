import { readFileSync } from 'node:fs'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

const resetsModules = ({ moduleId }: TestSpecification): boolean =>
  readFileSync(moduleId, 'utf8').includes('vi.resetModules(')

/** After a file resets the modules, its thread must load and optimise them all again. So such files run last. */
export class ResetsLast extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    const last = sorted.filter(resetsModules)
    return [...sorted.filter((file) => !last.includes(file)), ...last]
  }
}
