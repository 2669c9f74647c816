// How the page shows the text of a status, which is written for a terminal.

/** The first command that reaches to the end of the line. */
const COMMAND = /(?:^|(?<=: |\b[Rr]un ))kubectl (?!.*(?:; | – |\. |, (?:or|and|then) )).*$/;

/** Separates a line from the command at its end. */
export function apart(line: string): { prose: string; command?: string } {
  const found = COMMAND.exec(line);
  if (found === null) return { prose: line };
  return { prose: line.slice(0, found.index).trim(), command: found[0].replace(/\.$/, '') };
}

/** Digests keep their first twelve digits. Fingerprints of OpenPGP keep their last sixteen, which are the ID of the key. */
export function shortened(text: string): string {
  return text
    .replaceAll(/\b([0-9a-f]{12})[0-9a-f]{28,}\b/g, '$1')
    .replaceAll(/\b[0-9A-F]{24,48}([0-9A-F]{16})\b/g, '…$1')
    .replaceAll(/\b(SHA256:[\w+/]{12})[\w+/]{31}=?/g, '$1…');
}
