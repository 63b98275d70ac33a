import { LaterIcon } from '../../ui/later-icon.tsx'
import { useWords } from '../../ui/words.ts'
import { ParameterField } from './parameter-field.tsx'
import { problemWith, SEED } from './settings-draft.ts'

interface SeedFieldProps {
  readonly seed: string
  change(seed: string): void
}

const SEEDS = 100_000

/** The seed input, with a button that picks a random seed. */
export function SeedField({ seed, change }: SeedFieldProps) {
  const { settings } = useWords()
  return (
    <div className="with-button">
      <ParameterField
        parameter={SEED}
        value={seed}
        problem={problemWith(SEED, seed)}
        change={(typed) => change(String(typed))}
      />
      <button
        type="button"
        className="round"
        aria-label={settings.anotherSeed}
        title={settings.anotherSeed}
        onClick={() => change(String(Math.floor(Math.random() * SEEDS)))}
      >
        <LaterIcon name="dice" />
      </button>
    </div>
  )
}
