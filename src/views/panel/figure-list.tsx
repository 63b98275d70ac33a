import type { Figure } from '../../model/figures/figure.ts'
import { Names } from '../../ui/names.tsx'
import { WholeWords } from '../../ui/whole-words.tsx'
import './figure-list.css'

interface Props {
  readonly figures: readonly Figure[]
  /** The element of each figure: a group in the parent's `dl`, or a list of its own. */
  readonly as?: 'div' | 'dl'
}

/** Draws a run's figures. A value with no letters is excluded from the browser's automatic translation. */
export function FigureList({ figures, as: Item = 'div' }: Props) {
  return figures.map(
    ({ label, value, title, isWrong, prefix, suffix, meaning, notes, link, button, layout }) => (
      <Item key={label} title={title}>
        <dt>{label}</dt>
        <dd className={layout}>
          {prefix && <span>{prefix} </span>}
          <span className={isWrong ? 'value wrong' : 'value'} translate={/\p{L}/u.test(value) ? 'yes' : 'no'}>
            {link ? (
              <button type="button" title={link.label} onClick={link.onClick}>
                {value}
              </button>
            ) : (
              value
            )}
          </span>
          {suffix && <small> {suffix}</small>}
          {button && (
            <button
              type="button"
              className={layout === 'oldest' ? 'quiet' : undefined}
              onClick={button.onClick}
            >
              <Names>{button.label}</Names>
            </button>
          )}
        </dd>
        {meaning && (
          <dd className="meaning">
            <WholeWords>{meaning}</WholeWords>
          </dd>
        )}
        {notes?.map((note) => (
          <dd key={note}>{note}</dd>
        ))}
      </Item>
    ),
  )
}
