import pc from 'picocolors';
import type { Tone } from '../../client/text/text.ts';
import type { Colour } from './flags.ts';
import type { Io } from './io.ts';
import type { Paint } from '../../client/lines/text.ts';

/** No colors. */
export const plain: Paint = (text) => text;

/** Colors, if requested or if the output is a terminal and NO_COLOR is not set (https://no-color.org). */
export function paintFor(io: Pick<Io, 'stdout' | 'env'>, colour: Colour): Paint {
  return isColoured(io, colour) ? coloured() : plain;
}

function isColoured({ stdout, env }: Pick<Io, 'stdout' | 'env'>, colour: Colour): boolean {
  if (colour !== 'auto') return colour === 'always';
  return stdout.isTTY && (env['NO_COLOR'] ?? '') === '' && env['TERM'] !== 'dumb';
}

function coloured(): Paint {
  const colours = pc.createColors(true);
  const tones: Record<Tone, (text: string) => string> = {
    good: colours.green,
    warn: colours.yellow,
    bad: colours.red,
    dim: colours.dim,
    strong: colours.bold,
    plain: (text) => text,
  };
  return (text, tone) => tones[tone](text);
}
