/** What a sandbox answers: the result of a job, or what the job threw. */
export type Answer<Result> = { result: Result } | { error: string };

/**
 * Handles the jobs that this process gets from a Sandbox, one at a time.
 * @param handle gets what was passed to Sandboxes.run
 */
export function serveJobs(handle: (job: never) => unknown): void {
  process.on('message', (job) => void answerTo(() => handle(job as never)).then(send));
  process.on('disconnect', () => process.exit());
}

async function answerTo(work: () => unknown): Promise<Answer<unknown>> {
  try {
    return { result: await work() };
  } catch (error) {
    return { error: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

function send(answer: Answer<unknown>): void {
  process.send?.(answer);
}
