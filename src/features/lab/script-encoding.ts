/** Turns the bytes of a script into text. Its comments may be in any code page, because they do not change what it does. */
import { tokenizer } from 'acorn'
import { decodeText } from '../../formats/encoding.ts'
import type { Result } from '../../sim/core/result.ts'

export function decodeScript(bytes: Uint8Array): Result<string> {
  return decodeText(bytes, withBlankComments)
}

function withBlankComments(script: string): string {
  let blanked = ''
  const onComment = (_isBlock: boolean, _text: string, start: number, end: number): void => {
    blanked += script.slice(blanked.length, start) + ' '.repeat(end - start)
  }
  try {
    for (const _token of tokenizer(script, { ecmaVersion: 'latest', onComment }));
  } catch {
    // After something like an unclosed string, nothing is known to be a comment.
  }
  return blanked + script.slice(blanked.length)
}
