/** Finds a script that a student pasted into a platform's text box, which the download has as a web page. */
import { convert, type HtmlToTextOptions } from 'html-to-text'
import { looksLikeScript } from '../../script-file.ts'
import { holdsScript, loadSubmission, type Submission } from '../submission.ts'

const MOODLE_PAGE = /onlinetext\.html$/i
const CANVAS_PAGE = /_text\.html$/i
/** Canvas puts the assignment's title above the text. */
const CANVAS_TITLE = /<body>\s*<h1>[^<]*<\/h1>/

/** Finds code anywhere in a line, such as after a line number. */
export const QUOTED_CODE = /function.{1,6}on(Round|Message)|(let|const|var) +memberList/

const HEADINGS = ['h1', 'h2', 'h3', 'h4', 'h5', 'h6']
/** By default, headings are put in capitals, the lines of quotations and lists get a prefix, and a table's rows run together. */
const LINES = ['p', ...HEADINGS, 'blockquote', 'ol', 'ul', 'li', 'tr']
const SELECTORS = [
  { selector: 'a', format: 'inline' },
  ...LINES.map((selector) => ({
    selector,
    format: 'block',
    options: { leadingLineBreaks: 1, trailingLineBreaks: 1 },
  })),
]

const AS_TYPED: HtmlToTextOptions = {
  wordwrap: false,
  preserveNewlines: true,
  limits: { maxDepth: 100 },
  selectors: SELECTORS,
}
const WITHOUT_TITLE: HtmlToTextOptions = {
  ...AS_TYPED,
  selectors: [...SELECTORS, { selector: 'h1', format: 'skip' }],
}
const CODE_BLOCKS: HtmlToTextOptions = { ...AS_TYPED, baseElements: { selectors: ['pre'] } }
const ONLY_HEADINGS: HtmlToTextOptions = {
  ...AS_TYPED,
  baseElements: { selectors: HEADINGS, returnDomByDefault: false },
}

/** Replaces online text with the script in it. Any other submission is returned as it is. */
export function withPastedScript(submission: Submission): Submission {
  const { path } = submission
  const html = typedHtml(submission)
  if (html === undefined) return submission
  const whole = plainText(html, AS_TYPED)
  if (!QUOTED_CODE.test(whole)) return submission
  const script = [whole, plainText(html, WITHOUT_TITLE)].find(compiles)
  if (script) return { path, text: script, isPasted: true }
  // Beside a link to the run, the code is a quotation.
  if (holdsScript(submission)) return submission
  const blocks = plainText(html, CODE_BLOCKS)
  const codeLinesIn = (text: string): string[] => text.split('\n').filter(looksLikeScript)
  // A heading such as "function onRound()" only names the code below it.
  const titles = codeLinesIn(plainText(html, ONLY_HEADINGS)).filter((line) => !/[{=]/.test(line))
  const isAllInBlocks = codeLinesIn(blocks).length + titles.length === codeLinesIn(whole).length
  if (isAllInBlocks && compiles(blocks)) return { path, text: blocks, isPasted: true }
  // A greeting before the code cannot be told from a syntax error.
  const problem = 'The online text has code, but does not compile as a script.'
  return { path, problem, obstacle: 'unclear online text' }
}

/** Returns what the student typed, or undefined if the file is not online text. */
function typedHtml({ path, text }: Submission): string | undefined {
  if (MOODLE_PAGE.test(path)) return text
  return CANVAS_PAGE.test(path) ? text?.replace(CANVAS_TITLE, '<body>') : undefined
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
