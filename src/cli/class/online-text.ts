/** Finds a script that a student pasted into a platform's text box, which the download has as a web page. */
import { convert, type HtmlToTextOptions } from 'html-to-text'
import { looksLikeScript } from '../../formats/script-file.ts'
import { parses } from '../../sim/script/parse.ts'
import { holdsScript, type Submission } from '../submission.ts'

/** Moodle's name for the page, and Canvas's. */
const ONLINE_TEXT = /(onlinetext|_text)\.html$/i

const AS_TYPED: HtmlToTextOptions = {
  wordwrap: false,
  limits: { maxDepth: 100 },
  selectors: [
    // Canvas puts the assignment's title above the text.
    { selector: 'h1', format: 'skip' },
    { selector: 'a', format: 'inline' },
    { selector: 'p', options: { leadingLineBreaks: 1, trailingLineBreaks: 1 } },
  ],
}
const CODE_BLOCKS: HtmlToTextOptions = { ...AS_TYPED, baseElements: { selectors: ['pre'] } }

/** Replaces online text with the script in it. Any other submission is returned as it is. */
export function withPastedScript(submission: Submission): Submission {
  const { path, text: html } = submission
  if (html === undefined || !ONLINE_TEXT.test(path)) return submission
  const whole = plainText(html, AS_TYPED)
  if (!looksLikeScript(whole)) return submission
  if (parses(whole)) return { path, text: whole, isPasted: true }
  // Beside a link to the run, the code is a quotation.
  if (holdsScript(submission)) return submission
  const blocks = plainText(html, CODE_BLOCKS)
  if (looksLikeScript(blocks) && parses(blocks)) return { path, text: blocks, isPasted: true }
  // A greeting before the code cannot be told from a syntax error.
  const problem = 'The online text has code, but does not parse as a script.'
  return { path, problem, obstacle: 'unclear online text' }
}

/** Editors indent with non-breaking spaces. */
function plainText(html: string, options: HtmlToTextOptions): string {
  return convert(html, options).replaceAll('\u00a0', ' ')
}
