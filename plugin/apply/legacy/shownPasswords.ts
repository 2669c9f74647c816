/**
 * Format 4 left the passwords of `--set` in the Release. Moving them is a new input, with hooks and new random values, so it waits for one.
 * @returns the note for the user; undefined if they move now
 */
export function whyPasswordsStay({ isSameInput }: { isSameInput: boolean }): string | undefined {
  return isSameInput
    ? 'it shows a password of --set, which moves to a Secret with the next change'
    : undefined;
}
