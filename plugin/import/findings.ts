// What `import` says about each application.
import { describe, keyOf } from '../../api/object.ts';
import { count, firstLines } from '../../api/text.ts';
import type { Fate } from '../../engine/import/fields.ts';
import type { Imported } from '../../engine/import/imported.ts';
import { withoutUrlSecrets } from '../../engine/source/urlSecrets.ts';

export function originOf({ from: { object, file } }: Imported): string {
  return `${describe({ ...keyOf(object), group: '' })}${file === '' ? '' : ` (${file})`}`;
}

/** The findings that the user has to know, one per line. */
export function lossesOf({ findings }: Imported): string[] {
  const of = (fate: Fate, label: string): string[] =>
    findings.filter((one) => one.fate === fate).map(({ field, why }) => `${label}: ${field}: ${why}`);
  return [...new Set([...of('edit', 'needs an edit'), ...of('differs', 'differs')])];
}

export function isPolicy({ made }: Imported): boolean {
  return made?.kind === 'ReleasePolicy';
}

export function needsEdit({ findings }: Imported): boolean {
  return findings.some(({ fate }) => fate === 'edit');
}

/** Such as `3 Releases: 1 ready, 1 to edit, 1 not checked`. */
export function tally(all: readonly Imported[], kind: string): string {
  const others = all.filter((one) => !needsEdit(one));
  const unchecked = others.filter(({ findings }) => findings.some(({ fate }) => fate === 'unchecked')).length;
  const more = unchecked === 0 ? '' : `, ${unchecked} not checked`;
  return `${count(all.length, kind)}: ${others.length - unchecked} ready, ${all.length - others.length} to edit${more}`;
}

/** One line for each sentence, with the applications that it is about. Those that need an edit come last, where they stay on the screen. */
export function warningsOf(all: readonly Imported[]): string[] {
  const losses = all.flatMap((one) => lossesOf(one).map((loss) => ({ one, loss })));
  const isEdit = (loss: string): number => Number(loss.startsWith('needs an edit'));
  return [...Map.groupBy(losses, ({ loss }) => loss.replaceAll(/\[\d+\]/g, '[]'))]
    .sort(([a], [b]) => isEdit(a) - isEdit(b))
    .flatMap(([sentence, its]) => {
      const applications = [...new Map(its.map(({ one }) => [originOf(one), one])).values()];
      if (applications.length === 1)
        return [...new Set(its.map(({ one, loss }) => `${originOf(one)}: ${loss}`))];
      const names = firstLines(applications, 3, originOf).join(', ');
      return `${count(applications.length, 'application')}, ${names}: ${sentence}`;
    });
}

/** Findings and steps quote the input. */
export function discreet(text: string): string {
  return withoutUrlSecrets(text).replaceAll(/ENC\[AES256_GCM,[^\s\]]*\]?/g, 'HIDDEN');
}
