/** The page loads some of the read model's adapters on demand. Tests read any cluster at once. */
import { loadAdapters } from '../../src/model/read.ts'

await loadAdapters()
