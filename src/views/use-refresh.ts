export { useChanges as useRefresh } from './use-run.ts'
