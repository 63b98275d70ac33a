import { LazyIcon } from '../../ui/later-icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { ParameterField } from './parameter-field.tsx'
import { SEED, validateDraftValue } from './settings-draft.ts'

interface SeedFieldProps {
  readonly seed: string
  change(seed: string): void
}

const SEEDS = 100_000

/** The seed input, with a button that picks a random seed. */
export function SeedField({ seed, change }: SeedFieldProps) {
  const { settings } = useMessages()
  return (
    <div className="with-button">
      <ParameterField
        parameter={SEED}
        value={seed}
        problem={validateDraftValue(SEED, seed)}
        change={(typed) => change(String(typed))}
      />
      <button
        type="button"
        className="round"
        aria-label={settings.anotherSeed}
        title={settings.anotherSeed}
        onClick={() => change(String(Math.floor(Math.random() * SEEDS)))}
      >
        <LazyIcon name="dice" />
      </button>
    </div>
  )
}
