/** What a command needs from its process. Tests pass their own, so that commands run in process. */
export interface Context {
  stdout(text: string): void
  /** Standard output for a file whose encoding and control characters must stay as they are. */
  stdoutBytes(bytes: Uint8Array): void
  stderr(text: string): void
  /** Standard error with control characters intact, if `stderr` escapes them. Never for a user's text. */
  rawStderr?(text: string): void
  stdin(): AsyncIterable<Uint8Array>
  /** Whether standard error is a terminal, which can show a progress bar. */
  readonly isTerminal: boolean
  /** The file that worker threads load. Without it, all work runs on the calling thread. */
  readonly workerFile?: string
  /**
   * Replaces the default reaction to Ctrl-C, SIGTERM and a closed standard output, which is to exit at once.
   */
  onInterrupt(handler: () => void): void
  /** Ends the process once its output is flushed, even if sockets are still open. */
  exit(code: number): void
}
