import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { zh } from '../../src/locales/zh.ts'
import { zhLazy } from '../../src/locales/zh-lazy.ts'
import { MessagesContext, useMessages } from '../../src/ui/messages.ts'

const Question = () => useMessages().numbers.which

test('a component that needs all messages says so if it is rendered with only the opening ones', () => {
  const render = (messages) =>
    renderToStaticMarkup(
      <MessagesContext value={messages}>
        <Question />
      </MessagesContext>,
    )
  expect(render(zhLazy)).toBe(zhLazy.numbers.which)
  expect(() => render(zh)).toThrow('call useOpeningMessages')
})
