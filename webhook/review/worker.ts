import { serveJobs } from '../../runtime/sandbox/serveJobs.ts';
import { MalformedReview } from './admissionReview.ts';
import { type ReviewedRequest, type ReviewJob, reviewRequest } from './reviewRequest.ts';

/** Errors lose their class between processes. */
export type SandboxedReview = ReviewedRequest | { malformed: string };

/** The program of the sandboxes in which large requests are read. */
serveJobs(async (job: ReviewJob): Promise<SandboxedReview> => {
  try {
    return await reviewRequest(job);
  } catch (error) {
    if (error instanceof MalformedReview) return { malformed: error.message };
    throw error;
  }
});
