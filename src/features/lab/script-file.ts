/** Recognises a student's script, for the page and the `grade` command. */

export function hasScriptName(name: string): boolean {
  return /\.[cm]?js$/i.test(name)
}

/** Whether a line declares a member list or a handler. In JSON, a script has no lines of its own. */
export function looksLikeScript(text: string): boolean {
  return /^[ \t]*(export )?((let|const|var) +memberList|function +on(Round|Message))\b/m.test(text)
}

/** The editor counts lines in the same way. */
export function withUnixLineEndings(text: string): string {
  return text.replace(/\r\n?/g, '\n')
}
