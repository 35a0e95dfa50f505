/** Answers that the API servers of the other tests never send. The expected texts are from the source of kubectl and Go. */
import { expect, test } from 'vitest';
import { perform } from '../../../../src/shell/laptop/gateway/perform.ts';
import { type Caller, connectionTo } from '../../../../src/sim/k8s/kubectl/connection.ts';
import { errorText, StatusError } from '../../../../src/sim/k8s/kubectl/errors.ts';
import { runKubectl } from '../../../../src/sim/k8s/kubectl/kubectl.ts';
import { done } from '../../../../src/sim/k8s/kubectl/task.ts';

/** Runs kubectl against a server that gives the same response to every request. */
async function against(response: object, line: string): Promise<{ err: string; code: number; requests: number }> {
  let err = '';
  let requests = 0;
  const caller: Caller = {
    now: () => 0,
    sleep: () => done(undefined),
    call() {
      requests++;
      return { next: () => done({ end: { ok: true, body: response } }), close: () => done(undefined) };
    },
  };
  const code = await perform(
    runKubectl([...line.split(' '), '--server=http://server'], {
      fs: {
        readFile: () => done(''),
        writeFile: () => done(undefined),
        exists: () => done(false),
        isDirectory: () => done(false),
        list: () => done([]),
      },
      env: { HOME: '/root' },
      cwd: '/root',
      readStdin: () => done(''),
      stdout: () => {},
      stderr: (text) => {
        err += text;
      },
      connect: (target) => connectionTo(target, caller, 'kubectl'),
    }),
  );
  return { err, code, requests };
}

test('prints the message of an Invalid status without details', () => {
  const error = new StatusError({ kind: 'Status', reason: 'Invalid', code: 422, message: 'no owner' });
  expect(errorText(error)).toBe('The request is invalid: no owner\n');
});

test('stops after ten redirects', async () => {
  expect(await against({ status: 302, headers: { location: '/loop' } }, 'get --raw /loop')).toEqual({
    err: 'Unable to connect to the server: stopped after 10 redirects\n',
    code: 1,
    requests: 10,
  });
});

test.each([
  ['version', 'Warning', 0],
  ['version --warnings-as-errors', 'error', 1],
])('%s reports a server that is two versions older', async (line, prefix, code) => {
  expect(await against({ status: 200, body: { minor: '34', gitVersion: 'v1.34.0' } }, line)).toMatchObject({
    err: `${prefix}: version difference between client (1.37) and server (1.34) exceeds the supported minor version skew of +/-1\n`,
    code,
  });
});
