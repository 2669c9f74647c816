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
function controllerFor(url: string, format: 'GitHub' | 'GitLab', mayBeKnown = format === 'GitLab') {
  const outbox = new Outbox(new AllowedNetworks({ local: true }));
  onTestFinished(() => outbox.stop());
  const posts = new CommitPosts(outbox);
  return (state: CommitStatus['state'], commit = 'a', token = 'one') =>
    posts.post(
      url,
      FORMATS[format].commit({ commit, state, description: '' }, { context: 'convoy', token }),
      { key: commit, state, mayBeKnown },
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

test('Gitea lists 30 statuses without a limit, and 50 at most, and one on a later page is not repeated', async () => {
  const others = Array.from({ length: 70 }, (_, at) => ({ context: `other-${at}`, status: 'success' }));
  const all = [...others, { context: 'convoy', status: 'failure' }];
  let posted = 0;
  const url = await hostWith((request, response) => {
    posted += Number(request.method === 'POST');
    const query = new URLSearchParams(request.url?.split('?')[1]);
    const [size, page] = [Math.min(Number(query.get('limit') ?? 30), 50), Number(query.get('page'))];
    response.end(JSON.stringify({ statuses: all.slice((page - 1) * size, page * size) }));
  });
  await controllerFor(url, 'GitHub', true)('Failed');
  expect(posted).toBe(0);
});
