import type { Routes } from './http.ts';

/** The files of the page. The bundle replaces this file (tools/bundle/dashboardPage.ts). */
export function pageFiles(): Routes['files'] {
  throw new Error('only the bundled plugin contains the page: run `make build`, and use dist/kubectl-convoy');
}
