import { describe, expect, it } from 'vitest';
import { RESOURCES } from '../../../../api/group.ts';
import { RenderError } from '../../../../engine/objects/errors.ts';
import { ConfigError } from '../../../../kube/config/kubeconfig.ts';
import { resourcePath } from '../../../../kube/resource.ts';
import { ApiError, ConnectionError, ProtocolError, statusError } from '../../../../kube/transport/errors.ts';
import { explain } from '../../../../client/base/explain.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { CliProblem } from '../../../../client/base/problem.ts';
import { problemLines } from '../../../../client/lines/problem.ts';

const REQUEST = 'GET /apis/core.convoy.kumodo.io/v1alpha1/releases';

function apiError(status: number, serverMessage: string, details = {}): ApiError {
  return new ApiError({ status, reason: '', serverMessage, details, request: REQUEST });
}

function connectionError(code: string): ConnectionError {
  return new ConnectionError(REQUEST, Object.assign(new Error('it failed'), { code }));
}

describe('explain', () => {
  it.each<[string, Error, RegExp, RegExp, RegExp]>([
    [
      'a missing CustomResourceDefinition',
      apiError(404, '404 page not found'),
      /Convoy is not installed/,
      /not found/,
      /kubectl convoy install/,
    ],
    [
      'a missing permission',
      apiError(403, 'jane cannot list'),
      /rejected the request/,
      /jane cannot list/,
      /auth can-i/,
    ],
    [
      'the refusal of a proxy',
      statusError('GET /version', 403, 'log in again'),
      /rejected the request/,
      /403 without a Kubernetes status/,
      /a proxy .* kubectl get --raw/,
    ],
    [
      'an invalid credential',
      apiError(401, 'Unauthorized'),
      /rejected the request/,
      /Unauthorized/,
      /log in again/,
    ],
    [
      'a refused connection',
      connectionError('ECONNREFUSED'),
      /cannot be reached/,
      /connection refused/,
      /check that the API server is running/,
    ],
    ['an unknown host', connectionError('ENOTFOUND'), /cannot be reached/, /host name not found/, /VPN/],
    [
      'an untrusted certificate',
      connectionError('SELF_SIGNED_CERT_IN_CHAIN'),
      /cannot be reached/,
      /it failed/,
      /certificate-authority/,
    ],
    [
      'a timeout',
      new ConnectionError(REQUEST, new Error('no answer within 5 ms')),
      /cannot be reached/,
      /within 5 ms/,
      /--request-timeout/,
    ],
    [
      'a missing context',
      new ConfigError('no context "x"'),
      /cannot determine which cluster/,
      /no context "x"/,
      /get-contexts/,
    ],
    [
      'invalid manifests',
      new RenderError([{ where: 'a.yaml:3', what: 'a tab', remedy: 'use spaces' }]),
      /cannot be rendered/,
      /a.yaml:3: a tab: use spaces/,
      /fix the problems/,
    ],
    [
      'a bug of the plugin',
      new TypeError('x is undefined'),
      /failed unexpectedly/,
      /x is undefined/,
      /report it/,
    ],
  ])('says what failed, why and what to do for %s', (_, error, what, why, hint) => {
    const problem = explain(error);
    expect(problem.exitCode).toBe(1);
    expect(problem.message).toMatch(what);
    expect(problem.why.join('\n')).toMatch(why);
    expect(problem.hints.join('\n')).toMatch(hint);
  });

  it('distinguishes a missing object from a missing CustomResourceDefinition', () => {
    expect(explain(apiError(404, 'releases "x" not found', { name: 'x' })).message).toBe(
      'the API server rejected the request',
    );
  });

  it('reports an invalid response of the API server', () => {
    expect(explain(new ProtocolError('not JSON'))).toMatchObject({ why: ['not JSON'] });
  });

  it('counts the problems that it omits', () => {
    const problems = [{ where: 'a', what: 'b', remedy: 'c' }];
    expect(explain(new RenderError(problems, 4)).why).toEqual(['a: b: c', 'and 3 more']);
  });

  it('returns a CliProblem unchanged', () => {
    const problem = new CliProblem('so it is', { exitCode: 2 });
    expect(explain(problem)).toBe(problem);
  });
});

describe('the output of a problem', () => {
  it('shows the error, its causes and the hints below each other', () => {
    const problem = new CliProblem('it failed', {
      why: ['first reason', 'second'],
      hints: ['do this\u001b[2J'],
    });
    expect(problemLines(problem, { width: 80, paint: plain })).toEqual([
      'error: it failed',
      '  why: first reason',
      '       second',
      '  try: do this\ufffd[2J',
    ]);
  });

  it('is wrapped and indented on a narrow terminal', () => {
    const problem = new CliProblem('something that is long enough to need two lines here');
    expect(problemLines(problem, { width: 40, paint: plain })).toEqual([
      'error: something that is long enough to',
      '       need two lines here',
    ]);
  });
});

it('a name with a path separator is reported as an invalid argument', () => {
  const path = (): string => resourcePath(RESOURCES.Release, '../kube-system', 'web');
  const problem = explain(thrownBy(path));
  expect(problem.exitCode).toBe(2);
  expect(problem.message).toContain('"../kube-system" cannot be a name');
});

function thrownBy(run: () => unknown): unknown {
  try {
    return run();
  } catch (error) {
    return error;
  }
}
