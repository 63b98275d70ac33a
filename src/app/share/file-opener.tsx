import { useEffect } from 'react'
import type { Run } from '../../run/run.ts'
import { openAnyFile } from './open-any-file.ts'

interface Props {
  readonly run: Run
  readonly file: File
  /** Opens a lesson; null closes the current one. */
  learn(lesson: string | null): void
}

/** Opens a file on mount. */
export function FileOpener({ run, file, learn }: Props) {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a file is opened once.
  useEffect(() => {
    void file.text().then((text) => openAnyFile(run, text, learn))
  }, [run, file])
  return null
}
