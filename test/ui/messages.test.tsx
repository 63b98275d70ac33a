import { prerender } from 'react-dom/static'
import { expect, test } from 'vitest'
import { zh } from '../../src/locales/zh.ts'
import { zhLazy } from '../../src/locales/zh-lazy.ts'
import { MessagesContext, useMessages } from '../../src/ui/messages.ts'

const Question = () => useMessages().numbers.which

test('a component that needs more than the opening messages waits for the rest of its language', async () => {
  const { prelude } = await prerender(
    <MessagesContext value={zh}>
      <Question />
    </MessagesContext>,
  )
  expect(await new Response(prelude).text()).toBe(zhLazy.numbers.which)
})
