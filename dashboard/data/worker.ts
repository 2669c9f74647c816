// The program of the sandboxes of previews.ts.
import { answerQuestion } from '../../client/dashboard/questions.ts';
import { serveJobs } from '../../runtime/sandbox/serveJobs.ts';
import { openHome, sessionAs } from './identity.ts';
import type { PreviewJob } from './previews.ts';

serveJobs(async ({ config, networks, identity, question }: PreviewJob) => {
  const home = openHome(config, networks);
  try {
    return await answerQuestion(sessionAs(home, identity), question);
  } finally {
    await home.transport.close();
  }
});
