/** What is wrong with the edited script: its compile errors, or else its warnings and the crash of its run. */
import { useMemo } from 'react'
import { useRun } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import { declarationForCode } from '../../../sim/core/user-code/custom-protocol.ts'
import type { Diagnostic } from '../../../sim/core/user-code/diagnostic.ts'
import { compile } from '../../../sim/script/program.ts'
import { findWarnings } from '../../../sim/script/warnings.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useShell } from '../../shell.ts'
import { InlineCode } from '../inline-code.tsx'
import { debugCrash, useScriptCrash } from '../use-script-crash.ts'

export interface Problem extends Pick<Diagnostic, 'line' | 'column' | 'length'> {
  readonly kind: 'error' | 'warning' | 'crash'
  /** Backticks enclose code. */
  readonly message: string
}

export function useProblems(run: RunHandle, text: string, protocol: Declaration): readonly Problem[] {
  const { code, codeView, codeWarning } = useMessages()
  const runCrash = useScriptCrash(run)
  // After an edit, the crash's position may be that of other code.
  const running = useRun(run, ({ scenario }) => (scenario.code?.text === text ? scenario.code : undefined))
  const crash = running ? runCrash : null
  return useMemo((): Problem[] => {
    const declaration = declarationForCode(protocol, running)
    const compiled = compile(text, declaration)
    if (!compiled.ok)
      return compiled.diagnostics.map((error) => ({
        ...error,
        kind: 'error',
        message: code.diagnostic(error),
      }))
    const warnings = findWarnings(text, declaration).map(
      (warning): Problem => ({ ...warning, kind: 'warning', message: codeWarning(warning) }),
    )
    if (!crash) return warnings
    const message = codeView.crashedBecause(crash.node, code.diagnostic(crash.diagnostic))
    return [{ ...crash.diagnostic, kind: 'crash', message }, ...warnings]
  }, [text, protocol, running, crash, code, codeView, codeWarning])
}

interface Props {
  readonly run: RunHandle
  readonly problems: readonly Problem[]
  /** Why the protocol's settings are invalid, if they are. */
  readonly declarationError?: string | null
  goTo(problem: Problem): void
}

/** Clicking a problem jumps to its line. */
export function ProblemList({ run, problems, declarationError, goTo }: Props) {
  const shell = useShell()
  const { codeView } = useMessages()
  const crash = useScriptCrash(run)
  return (
    <ul className="code-diagnostics" aria-live="polite">
      {declarationError && (
        <li data-kind="error">
          <p>{declarationError}</p>
        </li>
      )}
      {problems.map((problem, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: several problems can have the same position.
        <li key={i} data-kind={problem.kind}>
          <button type="button" className="quiet" onClick={() => goTo(problem)}>
            <InlineCode>{problem.message}</InlineCode>
          </button>
          {problem.kind === 'crash' && crash && (
            <button type="button" onClick={() => debugCrash(shell, run, crash)}>
              {codeView.showCrash}
            </button>
          )}
        </li>
      ))}
    </ul>
  )
}
