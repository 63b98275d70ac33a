/** Finds a script that a student pasted into a platform's text box, which the download has as a web page. */
import { convert, type HtmlToTextOptions } from 'html-to-text'
import { looksLikeScript } from '../../formats/script-file.ts'
import { holdsScript, loadSubmission, type Submission } from '../submission.ts'

/** Moodle's name for the page, and Canvas's. */
const ONLINE_TEXT = /(onlinetext|_text)\.html$/i

/** Finds code anywhere in a line, such as after a line number. */
export const QUOTED_CODE = /function.{1,6}on(Round|Message)|(let|const|var) +memberList/

const AS_TYPED: HtmlToTextOptions = {
  wordwrap: false,
  preserveNewlines: true,
  limits: { maxDepth: 100 },
  selectors: [
    // Canvas puts the assignment's title above the text.
    { selector: 'h1', format: 'skip' },
    { selector: 'a', format: 'inline' },
    // By default, the lines of quotations and lists get a prefix, and a table's rows run together.
    ...['p', 'blockquote', 'ol', 'ul', 'li', 'tr'].map((selector) => ({
      selector,
      format: 'block',
      options: { leadingLineBreaks: 1, trailingLineBreaks: 1 },
    })),
  ],
}
const CODE_BLOCKS: HtmlToTextOptions = { ...AS_TYPED, baseElements: { selectors: ['pre'] } }

/** Replaces online text with the script in it. Any other submission is returned as it is. */
export function withPastedScript(submission: Submission): Submission {
  const { path, text: html } = submission
  if (html === undefined || !ONLINE_TEXT.test(path)) return submission
  const whole = plainText(html, AS_TYPED)
  if (!QUOTED_CODE.test(whole)) return submission
  if (compiles(whole)) return { path, text: whole, isPasted: true }
  // Beside a link to the run, the code is a quotation.
  if (holdsScript(submission)) return submission
  const blocks = plainText(html, CODE_BLOCKS)
  const countOf = (text: string): number => text.split('\n').filter(looksLikeScript).length
  if (countOf(blocks) === countOf(whole) && compiles(blocks)) return { path, text: blocks, isPasted: true }
  // A greeting before the code cannot be told from a syntax error.
  const problem = 'The online text has code, but does not compile as a script.'
  return { path, problem, obstacle: 'unclear online text' }
}

/** Parsing is not enough, because `Hello` is a statement. */
function compiles(text: string): boolean {
  if (!looksLikeScript(text)) return false
  return [false, true].some((isTask) => {
    try {
      loadSubmission({ path: '', text }, isTask)
      return true
    } catch {
      return false
    }
  })
}

/** Editors indent with non-breaking spaces. */
function plainText(html: string, options: HtmlToTextOptions): string {
  return convert(html, options).replaceAll('\u00a0', ' ')
}
