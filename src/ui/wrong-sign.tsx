/** The one sign of a wrong belief: an exclamation mark on a disc. It stands where the word does not fit. */
import './wrong-sign.css'

/** A disc of radius 8 around the origin, with the mark cut out of it. */
export const WRONG_SIGN_PATH =
  'M-8 0a8 8 0 1 0 16 0a8 8 0 1 0-16 0M-1.3-5h2.6v6.2h-2.6zM-1.3 2.8h2.6v2.5h-2.6z'

/** Without a `label`, the text beside the sign must say that the belief is wrong. */
export function WrongSign({ label }: { readonly label?: string }) {
  return (
    <svg
      className="icon wrong-sign"
      viewBox="-10 -10 20 20"
      role="img"
      aria-hidden={!label}
      aria-label={label}
    >
      <path d={WRONG_SIGN_PATH} />
    </svg>
  )
}
