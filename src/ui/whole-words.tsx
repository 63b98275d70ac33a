import { Fragment, memo } from 'react'
import { hasChinese, unbreakablePieces } from '../locales/words.ts'
import { Names } from './names.tsx'

/** Like `Names`, for text that wraps. Chinese then breaks only between words, and no character is added to it. */
export const WholeWords = memo(function WholeWords({ children }: { readonly children: string }) {
  if (!hasChinese(children)) return <Names>{children}</Names>
  return (
    <span className="whole-words">
      {unbreakablePieces(children).map((piece, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a sentence may have a word twice.
        <Fragment key={at}>
          {at > 0 && <wbr />}
          <Names>{piece}</Names>
        </Fragment>
      ))}
    </span>
  )
})
