// Leaves parts out of packages that load all they have. A program keeps the text of its bundle in memory, and all that runs at its start.
import { createRequire } from 'node:module';
import type { Plugin } from 'esbuild';

const require = createRequire(import.meta.url);

/** The parts of undici that Convoy uses. Its index also loads fetch, WebSocket, caches and mocks. */
const UNDICI = `
  import Dispatcher from 'undici/lib/dispatcher/dispatcher.js';
  import request from 'undici/lib/api/api-request.js';
  Object.assign(Dispatcher.prototype, { request });
  export { default as Agent } from 'undici/lib/dispatcher/agent.js';
  export { default as Client } from 'undici/lib/dispatcher/client.js';
  export { default as Pool } from 'undici/lib/dispatcher/pool.js';
  export { default as buildConnector } from 'undici/lib/core/connect.js';
  export { default as errors } from 'undici/lib/core/errors.js';`;

/** The types with which the webhook answers. */
const MEDIA_TYPES = ['text/plain', 'application/json', 'application/octet-stream'];

/** For Convoy's own imports. The build fails if one names a part that is not listed. */
export const trimmedUndici: Plugin = {
  name: 'trimmed-undici',
  setup(build) {
    build.onResolve({ filter: /^undici$/ }, ({ path, importer }) =>
      importer.includes('/node_modules/') ? undefined : { path, namespace: 'undici' },
    );
    build.onLoad({ filter: /.*/, namespace: 'undici' }, () => ({
      contents: UNDICI,
      resolveDir: import.meta.dirname,
    }));
  },
};

/** Express loads a table of all media types, and all character sets. The webhook reads bodies only as bytes. */
export const trimmedExpress: Plugin = {
  name: 'trimmed-express',
  setup(build) {
    build.onResolve({ filter: /^(?:mime-db|iconv-lite)$/ }, ({ path, resolveDir }) => ({
      path,
      namespace: 'express',
      pluginData: resolveDir,
    }));
    build.onLoad({ filter: /.*/, namespace: 'express' }, ({ path, pluginData }) => {
      if (path === 'iconv-lite') return { contents: 'module.exports = {};' };
      const all = require(require.resolve(path, { paths: [pluginData as string] })) as Record<string, object>;
      const used = Object.fromEntries(MEDIA_TYPES.map((type) => [type, all[type]]));
      return { contents: `module.exports = ${JSON.stringify(used)};` };
    });
  },
};
