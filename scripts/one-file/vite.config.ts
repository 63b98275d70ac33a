import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { namedLayouts } from '../vite/named-layouts.ts'
import { intoOneFile, workersAsText } from './plugin.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * `npm run build:file`: builds the page as one file that needs no server. VITE_ADDRESS is the page's public
 * URL, which shared links point to.
 */
export default defineConfig({
  root,
  base: './',
  mode: 'file',
  publicDir: false,
  plugins: [react(), namedLayouts(), workersAsText(root), intoOneFile(root)],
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
