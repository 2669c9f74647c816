// Reads the flags of an installed controller.

/** The values of `--name=value` and `--name value`. */
export function flagValues(args: readonly string[], name: string): string[] {
  return args.flatMap((arg, index) => {
    if (arg === `--${name}`) return args[index + 1] ?? [];
    return arg.startsWith(`--${name}=`) ? arg.slice(name.length + 3) : [];
  });
}

/** Whether the controller takes care of the objects in a namespace. */
export function watches({ args }: { args: readonly string[] }, namespace: string): boolean {
  return (flagValues(args, 'namespace').at(-1) ?? namespace) === namespace;
}
