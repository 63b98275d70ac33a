/** Prepares pasted text for the parsers. Every line keeps its number. */

/** Stands for a value that a template or the environment supplies. A default does not say which value is in use. */
export const PLACEHOLDER = 'PLACEHOLDER'
/** Stands for a switch that is off by default, and so is no sign that a feature is in use. */
export const OFF_BY_DEFAULT = `${PLACEHOLDER}~no`

export const blank = (text: string): string => text.replace(/[^\n]/g, '')

export const lineAt = (text: string, index: number): number => text.slice(0, index).split('\n').length

/** A terminal's prompt, up to the command's name. */
export const PROMPT = String.raw`^(?:\$|\[?[\w.-]{1,40}@[^$#\n]{1,200}[$#]) (?:sudo |ssh \S+ ["']?){0,3}`
/** The pattern of a search is no setting. */
const GREP_COMMAND = new RegExp(`${PROMPT}grep .*`, 'gm')
/** kubectl keeps the resource as it was last applied, which a later edit does not update. */
const LAST_APPLIED = /(?<=\/last-applied-configuration: \|\n).*/g

/** Undoes what editors, chats and terminals add. */
export function tidy(input: string): string {
  return input
    .replace(/^\ufeff/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/^(```\w*|\$ (sudo )?cat [^<\n]*|==> .* <==)$/gm, '')
    .replace(GREP_COMMAND, '')
    .replace(LAST_APPLIED, '')
    .replace(/[“”]/g, '"')
    .replace(/[‘’]/g, "'")
    .replaceAll('\u00a0', ' ')
}

/** The statements of Jinja, Terraform, ERB and Go templates. The bounds keep an unclosed one from taking long. */
const STATEMENT =
  /\{\{-? ?\/\*[\s\S]*?(?:\*\/ ?-?\}\}|$)|\{%.{0,200}?%\}|%\{.{0,200}?\}|<%(?!=).{0,200}?%>|\{\{-? *(?:if|else|end|range|with)\b.{0,200}?\}\}/g
/** Two numbers with an `else` between them, which would otherwise run together. */
const EITHER_NUMBER =
  /["']?\d[\w.]{0,20}["']? *(?:\{\{|\{%|%\{|<%)[-~]? *(?:else|elif|elsif)\b[^{}%\n]{0,200}(?:\}\}|%\}|\}|%>) *["']?\d[\w.]{0,20}["']?/g
const EXPRESSION = /\{\{.{0,200}?\}\}|<%=.{0,200}?%>|\$\{[^{}\n]{0,200}\}/g
const DEFAULTS_TO_NO = /(?:^\$\{\w+:-?|\bdefault[ ("']+)no[ )"'-]*\}+$/
/** The variable in `${NAME:-4}`, `${?NAME}` or `{{ .Values.name | default 4 }}`. */
const VARIABLE_NAME = /^\$\{\??(\w+)|(\w+) *\||(\w+)\W*$/
/** A name that is given a number, in a script, in YAML or among a container's variables. */
const ASSIGNED = /(?<![\w{])(\w+)["']?(?:[ \t]*[=:][ \t]*["']?\d|\s+value(?:From)?[ \t]*[=:])/g
const ALONE = new RegExp(`^[ \\t]*${PLACEHOLDER}[ \\t]*$`, 'gm')

/** Drops a template's statements, so that all of its branches count, and marks the values that it fills in. */
export function withPlaceholders(text: string): string {
  const isHocon = text.includes('failure-detector')
  const assigned = new Set(Array.from(withoutComments(text).matchAll(ASSIGNED), ([, name]) => name))
  return text
    .replace(EITHER_NUMBER, PLACEHOLDER)
    .replace(STATEMENT, blank)
    .replace(EXPRESSION, (expression) => {
      const isSet = assigned.has(VARIABLE_NAME.exec(expression)?.slice(1).find(Boolean) ?? '')
      if (DEFAULTS_TO_NO.test(expression)) return isSet ? PLACEHOLDER : OFF_BY_DEFAULT
      // HOCON may define the value itself.
      if (!isHocon || !expression.startsWith('$')) return PLACEHOLDER
      return isSet ? expression.replace('?', '') : expression
    })
}

/** Drops a template's statements and all comments, but keeps the text of its expressions. */
export const withExpressions = (text: string): string => withoutComments(text.replace(STATEMENT, blank))

/** Also drops the placeholders that fill a line, which no parser would accept. */
export const withoutTemplates = (text: string): string => withPlaceholders(text).replace(ALONE, '')

/** Such a line would break YAML, but a shell's block must not be empty. */
const VARIABLE_ALONE = new RegExp(String.raw`^(?<!(?:then|else|do|\{)\n)[ \t]*\$${PLACEHOLDER}[ \t]*$`, 'gm')

/** Drops a template's statements and turns its expressions into variables, so that a shell's parser accepts it. */
export function withShellVariables(text: string): string {
  const toVariable = (expression: string): string =>
    expression.startsWith('$') ? expression : `$${PLACEHOLDER}`
  return text.replace(STATEMENT, blank).replace(EXPRESSION, toVariable).replace(VARIABLE_ALONE, '')
}

/** The ways to name a container's variable and leave its value to the host or to another resource. */
const PASSED_VARIABLE = new RegExp(
  [
    /(?<=- ["']?)NAME(?=["']?[ \t]*$)/, // A list in Compose
    /(?<=[[,] ?["']?)NAME(?=["']? ?(?:\]|,(?! ?["']?\d)))/, // The same in brackets, unless its value is next
    /NAME(?=["']?:[ \t]*(?:(?:null|~)[ \t]*)?$)/, // A mapping in Compose
    /(?<=\s(?:-e|--env)[ =]["']?)NAME(?=["']?(?:\s|$))/, // docker run
    /NAME(?=["',\s]+valueFrom\b)/, // Kubernetes
  ]
    .map(({ source }) => source.replace('NAME', String.raw`\b[A-Z][A-Z\d_]*`))
    .join('|'),
  'gm',
)

/** Gives those variables a placeholder, so that they do not pass for unset. The result is not for the parsers. */
export const withPassedVariables = (code: string): string =>
  code.replace(PASSED_VARIABLE, `$&="${PLACEHOLDER}"`)

/** A comment that stands for a line of a template. */
export const TEMPLATE_LINE = '#TEMPLATE'

/**
 * Gives the result of `withoutTemplates` the indentation of the original. The first line of a YAML string sets the
 * indentation of the others, even if it is a template's statement.
 */
export function withIndentationOf(original: string, text: string): string {
  const lines = text.split('\n')
  const restore = (line: string, index: number): string =>
    line.replace(/\S.*/, () => lines[index]?.trimStart() || TEMPLATE_LINE)
  return original.split('\n').map(restore).join('\n')
}

/** Drops the comments of all syntaxes. Within a line, `/*` is more often a path than a comment. */
export function withoutComments(text: string): string {
  return text.replace(/(?<!\S)(?:#|\/\/).*|^[ \t]*(?:;.*|\/\*[\s\S]*?(?:\*\/|$(?!\n)))/gm, blank)
}
