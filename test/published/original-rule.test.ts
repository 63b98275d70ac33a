import { expect, test } from 'vitest'
import { runsOriginalRule } from '../../src/session/script/original-rule.ts'
import { scenarioOf } from '../support/play.ts'
import scripts from './upgrade/original-rule.json' with { type: 'json' }

const isRecognised = (text) => runsOriginalRule(scenarioOf({ nodes: 5, code: { text } }))

test.each(Object.entries(scripts))('the demonstration of %s is one until a statement changes', (_, text) => {
  expect(isRecognised(text)).toBe(true)
  expect(isRecognised(`// My notes\n\n${text.replaceAll('\n  ', '\r\n\t')}`)).toBe(true)
  for (const guard of ['//', 'if (self === 0)'])
    expect(isRecognised(text.replace('\n  UpdateMemberList()', `\n  ${guard} UpdateMemberList()`))).toBe(
      false,
    )
})
