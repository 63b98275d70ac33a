import { expect, test } from 'vitest'
import { QuotedLines } from '../../../src/features/logs/page/quoted-lines.tsx'
import { en } from '../../../src/locales/en.ts'
import { LogLineText } from '../../../src/views/events/event-row.tsx'
import { markupOf } from '../../support/page-text/render.tsx'

const line = { file: 'a\u202e.log', number: 1, text: 'b\u0007\u2067c', count: 1 }

test.each([() => <LogLineText line={line} />, () => <QuotedLines quotes={[line]} title="" isOpen />])(
  'a log line shows its control and direction characters (%#)',
  (render) => {
    const markup = markupOf(render(), en)
    expect(markup).toContain('a\\u202e.log')
    expect(markup).toContain('b\\u0007\\u2067c')
  },
)
