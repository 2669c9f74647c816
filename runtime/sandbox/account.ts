// An account for the programs of OpenSSH.
import { writeFile } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';

/** Ssh needs an account for its user id, and a cluster may choose any id. The image has a library that provides one. */
export async function accountVariables(folder: string): Promise<Record<string, string>> {
  try {
    userInfo();
    return {};
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SYSTEM_ERROR') throw error;
    const accounts = join(folder, 'passwd');
    await writeFile(accounts, `convoy:x:${process.getuid?.() ?? 0}:0::${folder}:/bin/false\n`);
    return { LD_PRELOAD: 'libnss_wrapper.so', NSS_WRAPPER_PASSWD: accounts, NSS_WRAPPER_GROUP: '/etc/group' };
  }
}
