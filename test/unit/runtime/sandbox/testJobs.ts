import { readFile, writeFile } from 'node:fs/promises';
import { serveJobs } from '../../../../runtime/sandbox/serveJobs.ts';

/** The jobs of sandboxes.test.ts. */
export type TestJob =
  | { do: 'echo'; value: unknown }
  | { do: 'throw' | 'loop' | 'die' }
  | { do: 'parse'; values: number }
  | { do: 'wait'; ms: number }
  | { do: 'write' | 'read'; path: string }
  | { do: 'fetch'; url: string };

serveJobs(async (job: TestJob): Promise<unknown> => {
  switch (job.do) {
    case 'echo':
      return job.value;
    case 'throw':
      throw new Error('the job threw');
    case 'loop':
      for (;;);
    case 'die':
      process.exit(0);
    case 'parse':
      return (JSON.parse(`[${'{},'.repeat(job.values)}{}]`) as unknown[]).length;
    case 'wait':
      await new Promise((resolve) => setTimeout(resolve, job.ms));
      return process.pid;
    case 'write':
      await writeFile(job.path, 'x');
      return undefined;
    case 'read':
      return await readFile(job.path, 'utf8');
    case 'fetch':
      return (await fetch(job.url)).status;
  }
});
