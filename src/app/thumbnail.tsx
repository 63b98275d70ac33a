/** The small pictures of the Lessons and Experiments pages. `npm run pictures -- gallery` takes them. */
import { createElement, memo } from 'react'
import { lazy } from '../views/lazy.tsx'

interface Picture {
  readonly viewBox: string
  /** SVG elements with their attributes. Their colours are the theme's variables. */
  readonly shapes: readonly { readonly tag: string }[]
}

interface Props {
  readonly name: string
}

/** Returns a component that draws one of a page's pictures. They load when the first is shown. */
export function thumbnailsFrom(load: () => Promise<{ default: Readonly<Record<string, Picture>> }>) {
  const loadComponent = async () => {
    const { default: pictures } = await load()
    return memo(({ name }: Props) => <Thumbnail picture={pictures[name]} />)
  }
  return lazy<Props>(loadComponent, Thumbnail, { prefetch: false })
}

/** Without a picture it is an empty frame, so that nothing moves when the picture arrives. */
function Thumbnail({ picture }: { readonly picture?: Picture | undefined }) {
  return (
    <div className="thumbnail">
      <svg viewBox={picture?.viewBox} aria-hidden="true">
        {picture?.shapes.map(({ tag, ...attributes }, key) => createElement(tag, { key, ...attributes }))}
      </svg>
    </div>
  )
}
