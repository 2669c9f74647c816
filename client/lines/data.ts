// Data as YAML or JSON.

/** Formats data as JSON or YAML. The YAML library is loaded only if needed. */
export async function dataText(data: unknown, output: 'json' | 'yaml'): Promise<string> {
  if (output === 'json') return `${JSON.stringify(data, undefined, 4)}\n`;
  const { stringify } = await import('yaml');
  // Like kubectl: YAML 1.1 quotes text that old parsers would read as a number or a boolean; long lines are not folded.
  return stringify(data, { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false });
}
