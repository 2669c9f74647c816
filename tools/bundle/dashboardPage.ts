import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build as bundle, type Plugin } from 'esbuild';
import type { Routes } from '../../client/dashboard/http.ts';

const PAGE = join(import.meta.dirname, '..', '..', 'client', 'dashboard', 'page');
/** Of script and style together, in bytes. */
const MAX_GZIPPED = 60_000;

const HTML = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>Convoy</title>
<link rel="icon" href="/icon.svg">
<link rel="stylesheet" href="/page.css">
<div id="app"></div>
<script type="module" src="/page.js"></script>
`;
const ICON =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="#0b6bcb"/><path fill="none" stroke="#fff" stroke-width="2.2" stroke-linecap="round" stroke-linejoin="round" d="M5 9l2.5 3L5 15m5-7l3.3 4l-3.3 4m5.2-9l4.2 5l-4.2 5"/></svg>';

/** Embeds the page of the dashboard. */
export const dashboardPage: Plugin = {
  name: 'dashboard',
  setup(build) {
    build.onLoad({ filter: /\/client\/dashboard\/assets\.ts$/ }, async () => ({
      contents: `export const pageFiles = () => (${JSON.stringify(await builtPage())});`,
    }));
  },
};

/** The files of the page, by path. @throws Error if they are too large */
export async function builtPage(): Promise<Routes['files']> {
  const { outputFiles } = await bundle({
    entryPoints: { page: join(PAGE, 'main.tsx') },
    bundle: true,
    format: 'esm',
    target: 'es2023',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    minify: true,
    write: false,
    outdir: '/',
    logLevel: 'warning',
  });
  const textOf = (end: string): string => outputFiles.find(({ path }) => path.endsWith(end))?.text ?? '';
  const [script, style] = [textOf('.js'), textOf('.css')];
  const size = gzipSync(script).length + gzipSync(style).length;
  if (size > MAX_GZIPPED)
    throw new Error(
      `the page of the dashboard has ${size} bytes, and may have ${MAX_GZIPPED}: make it smaller`,
    );
  return {
    '/': { type: 'text/html', content: HTML },
    '/page.js': { type: 'text/javascript', content: script },
    '/page.css': { type: 'text/css', content: style },
    '/icon.svg': { type: 'image/svg+xml', content: ICON },
  };
}
