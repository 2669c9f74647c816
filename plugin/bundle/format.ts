/** Each chunk is a comment of one line: this, its name, a colon and its code. */
export const CHUNK_MARK = '//chunk:';
/** Stands for a line break in the code. */
export const LINE_BREAK = '\x1e\x1f\x1e';
