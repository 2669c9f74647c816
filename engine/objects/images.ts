import { isMap, defined } from './value.ts';

/** The images that an object names, by the name of their container, or by their path if they have none. */
export function imagesIn(object: unknown): Map<string, string> {
  const images = new Map<string, string>();
  const visit = (value: unknown, path: string): void => {
    if (typeof value !== 'object' || value === null) return;
    if (isMap(value) && typeof value['image'] === 'string') {
      const { name, image } = value;
      images.set(typeof name === 'string' && !images.has(name) ? name : `${path}/image`, image);
    }
    for (const [field, below] of Object.entries(value)) visit(below, `${path}/${field}`);
  };
  visit(isMap(object) ? object['spec'] : undefined, '/spec');
  return images;
}

export interface ImageChange {
  container: string;
  /** Absent for a new container. */
  from?: string;
  /** Absent for one that is removed. */
  to?: string;
}

export function imageChanges(before: unknown, after: unknown): ImageChange[] {
  const [was, is] = [imagesIn(before), imagesIn(after)];
  return [...new Set([...was.keys(), ...is.keys()])].flatMap((container) => {
    const [from, to] = [was.get(container), is.get(container)];
    return from === to ? [] : [defined({ container, from, to })];
  });
}
