import packageJson from '../../package.json' with { type: 'json' };

/** Version of the plugin; the bundle contains a copy. */
export const CLIENT_VERSION: string = packageJson.version;
