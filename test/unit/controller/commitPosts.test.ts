import type { RequestListener } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type CommitStatus, FORMATS } from '../../../api/notifications.ts';
import { CommitPosts } from '../../../controller/base/commitPosts.ts';
import { AllowedNetworks } from '../../../runtime/web/allowedNetworks.ts';
import { Outbox } from '../../../runtime/web/outbox.ts';
import { standIn, testFolder } from '../../sources/standIn.ts';
import { CertificateAuthority } from '../../controlplane/certificates.ts';

async function hostWith(listener: RequestListener): Promise<string> {
  const folder = await testFolder();
  vi.stubEnv('SSL_CERT_DIR', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  return `https://${await standIn(await CertificateAuthority.create(folder), listener)}`;
}

/** Like a controller that has just started. */
function controllerFor(url: string, format: 'GitHub' | 'GitLab') {
  const outbox = new Outbox(new AllowedNetworks({ local: true }));
  onTestFinished(() => outbox.stop());
  const posts = new CommitPosts(outbox);
  return (state: CommitStatus['state'], commit = 'a', token = 'one') =>
    posts.post(
      url,
      FORMATS[format].commit({ commit, state, description: '' }, { context: 'convoy', token }),
      { key: commit, state, mayBeKnown: format === 'GitLab' },
    );
}

test.each([false, true])(
  'On GitLab, a status ends in its pipeline, and is not repeated (restart: %s)',
  async (restarts) => {
    const jobs = new Map<number, string>();
    let [newest, posted] = [1, 0];
    const url = await hostWith((request, response) => {
      void text(request).then((body) => {
        if (request.method === 'GET')
          return response.end(
            JSON.stringify(Array.from(jobs, ([id, status]) => ({ name: 'convoy', status, pipeline_id: id }))),
          );
        const { state, pipeline_id: id = newest } = JSON.parse(body) as {
          state: string;
          pipeline_id?: number;
        };
        jobs.set(id, state);
        [newest, posted] = [newest + 1, posted + 1];
        return response.end(JSON.stringify({ pipeline_id: id }));
      });
    });
    const first = controllerFor(url, 'GitLab');
    await first('Pending');
    await (restarts ? controllerFor(url, 'GitLab') : first)('Failed');
    await controllerFor(url, 'GitLab')('Failed');
    expect([[...jobs], posted]).toEqual([[[1, 'failed']], 2]);
  },
);

test.each([
  [201, 80],
  [403, 1],
])(
  'If GitHub answers %i, a token sends %i statuses and waits, while another goes on',
  async (status, sent) => {
    let count = 0;
    const url = await hostWith(({ headers }, response) => {
      const isOne = headers.authorization === 'Bearer one';
      count += Number(isOne);
      response.writeHead(isOne ? status : 201).end('You have exceeded a secondary rate limit');
    });
    const tell = controllerFor(url, 'GitHub');
    for (let commit = 0; commit < 90; commit++) void tell('Succeeded', `c${commit}`);
    await expect.poll(() => count).toBe(sent);
    for (const commit of 'abcde') await tell('Succeeded', commit, 'two');
    expect(count).toBe(sent);
  },
);
