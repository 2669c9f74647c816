/** @returns undefined if the file system refuses the work, for example because a file is missing */
export function unlessFileError<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    return undefined;
  }
}
