/** @returns undefined if the text is not JSON. The SyntaxError is not passed on, since it quotes the text, which may be a secret */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** @returns undefined for anything but a JSON object. Its fields are not checked */
export function jsonObjectIn<T = Record<string, unknown>>(text: string): Partial<T> | undefined {
  const value = jsonIn(text);
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : undefined;
}
