import type { KubeObject } from '../api/object.ts';
import { isGone, ProtocolError, TooLargeError } from './transport/errors.ts';

const PAGE_SIZE = 500;

/** Protects the memory from a server that sends continue tokens forever. */
const MAX_OBJECTS = 5_000_000;
/** Continue tokens expire after 5 to 10 minutes, so that a second attempt usually succeeds. */
const MAX_ATTEMPTS = 3;

export interface ListResult<T> {
  items: T[];
  resourceVersion: string;
  /** Continue token of the next page; use it with the same selectors. */
  continue?: string;
}

/** Selects a page. */
export interface PageOptions {
  /** Items per page. */
  limit?: number;
  continue?: string;
}

export interface PagesOptions<T> {
  /** Objects per page; default: 500. */
  pageSize?: number | undefined;
  /** Called for each object as soon as its page arrives. Only the result stays in memory. */
  keep?: (object: T) => T;
}

type ReadPage<T> = (options: PageOptions) => Promise<ListResult<T>>;

/**
 * Reads a whole collection page by page, as of the resourceVersion of the first page. If a page is too large,
 * this page and all later ones are read in smaller pages. If the continue token has expired (410), it starts
 * again.
 * @throws ProtocolError if the list does not end; errors of `readPage`
 */
export async function readPages<T extends KubeObject>(
  readPage: ReadPage<T>,
  { pageSize: limit = PAGE_SIZE, keep = (object) => object }: PagesOptions<T> = {},
): Promise<ListResult<T>> {
  const readInto = async (
    items: T[],
    from: Pick<PageOptions, 'continue'>,
  ): Promise<Omit<ListResult<T>, 'items'>> => {
    try {
      const { items: objects, ...rest } = await readPage({ limit, ...from });
      for (const object of objects) items.push(keep(object));
      return rest;
    } catch (error) {
      if (!(error instanceof TooLargeError) || limit <= 1) throw error;
      limit = Math.max(1, Math.floor(limit / 4));
      return await readInto(items, from);
    }
  };
  for (let attempt = 1; ; attempt += 1) {
    const items: T[] = [];
    const first = await readInto(items, {});
    try {
      for (let page = first, asked = limit; page.continue !== undefined; asked += limit) {
        if (asked >= MAX_OBJECTS) throw new ProtocolError(`the list has more than ${MAX_OBJECTS} objects`);
        page = await readInto(items, { continue: page.continue });
      }
      return { items, resourceVersion: first.resourceVersion };
    } catch (error) {
      if (!isGone(error) || attempt === MAX_ATTEMPTS) throw error;
    }
  }
}
