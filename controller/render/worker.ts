import { serveJobs } from '../../runtime/sandbox/serveJobs.ts';
import { doWork, type Work } from './work.ts';

/** Ends a running program and removes its files before this process is killed. */
const ended = new AbortController();
process.once('SIGTERM', () => ended.abort());

/** The program of the sandboxes in which sources are rendered and stored renders are read. */
serveJobs((work: Work) => doWork(work, ended.signal));
