/** What the plugin lends the code that it shares with the controller. In an installed controller, it stays empty. */
export const OWN_MACHINE: {
  /** For helm and kustomize. The shim of a version manager finds its program by these variables, and its version by this folder. */
  shell?: { env: NodeJS.ProcessEnv; cwd: string | undefined };
  /** The login of the user for a source without `secretRef`, with the keys that a Secret would have. */
  loginFor?: (url: string) => Promise<Record<string, string> | undefined>;
} = {};
