import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { intoOneFile, workersAsText } from './plugin.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * `npm run build:file`: the page as one file, for where there is no server. VITE_ADDRESS says where the page can be found in
 * public, so that its links lead there.
 */
export default defineConfig({
  root,
  base: './',
  mode: 'file',
  publicDir: false,
  plugins: [react(), workersAsText(root), intoOneFile(root)],
  build: {
    target: 'es2022',
    outDir: 'dist-file',
    modulePreload: false,
    cssCodeSplit: false,
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 2000,
    rolldownOptions: { output: { codeSplitting: false } },
  },
})
