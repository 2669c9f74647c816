import { readFile } from 'node:fs/promises';

const DYNAMIC_SECTION = 6;
const NEEDED = 1n;

/** The names of the shared libraries that a 64-bit program needs. Unlike the loader, it also works for another architecture. */
export async function neededLibraries(file: string): Promise<string[]> {
  const elf = await readFile(file);
  const at = (offset: number): number => Number(elf.readBigUInt64LE(offset));
  const sections = Array.from(
    { length: elf.readUInt16LE(0x3c) },
    (_, index) => at(0x28) + index * elf.readUInt16LE(0x3a),
  );
  const dynamic = sections.find((header) => elf.readUInt32LE(header + 4) === DYNAMIC_SECTION);
  if (dynamic === undefined) return [];
  const names = at((sections[elf.readUInt32LE(dynamic + 0x28)] ?? 0) + 0x18);
  const entries = Array.from(
    { length: at(dynamic + 0x20) / 16 },
    (_, index) => at(dynamic + 0x18) + index * 16,
  );
  return entries
    .filter((entry) => elf.readBigInt64LE(entry) === NEEDED)
    .map((entry) => elf.toString('latin1', names + at(entry + 8), elf.indexOf(0, names + at(entry + 8))));
}
