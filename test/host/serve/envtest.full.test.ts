/** Runs the envtest suite of `examples/go` against `serve`, and against the real API server, which shows that the suite is right. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../../scripts/changes.cjs';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { bin } from '../../support/built-program.ts';
import { hasGo } from '../../support/tools.ts';

/** With an empty build cache, Go first compiles controller-runtime. */
const timeout = 1_800_000;
const REAL = { TEST_ASSET_ETCD: findProgram('etcd'), TEST_ASSET_KUBE_APISERVER: findProgram('kube-apiserver') };

function run(line: string, more: NodeJS.ProcessEnv = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'envtest-'));
  symlinkSync(bin, join(folder, 'k8s-descompuesto'));
  const PATH = [folder, process.env['PATH']].join(delimiter);
  // Whatever the user has set, the suite must not reach a real cluster.
  const own = { PATH, XDG_STATE_HOME: folder, KUBECONFIG: join(folder, 'none'), USE_EXISTING_CLUSTER: 'false' };
  const options = { cwd: join(root, 'examples/go'), env: { ...process.env, ...own, ...more }, timeout };
  return new Promise<{ status: unknown; output: string }>((resolve) => {
    execFile('sh', ['-c', line], options, (error, out, errors) =>
      resolve({ status: error?.code ?? 0, output: out + errors }),
    );
  });
}

async function expectResults(line: string, results: readonly string[], more?: NodeJS.ProcessEnv) {
  const { status, output } = await run(`${line} -v`, more);
  expect({ status, results: output.match(/(?<=^--- )\w+/gm) }, output).toEqual({ status: 0, results });
}

describe.skipIf(!hasGo())('an envtest suite', { timeout }, () => {
  it('passes against serve, with the command of the manual', async () => {
    const [line = ''] = /^go test -exec .*/m.exec(readFileSync(join(root, 'docs/TESTING-WITH-IT.md'), 'utf8')) ?? [];
    await expectResults(line, ['PASS', 'PASS', 'PASS', 'PASS', 'PASS']);
  });

  it.skipIf(Object.values(REAL).includes(undefined))(
    'passes against the real API server, but for pods and deletions',
    () => expectResults('go test -count=1 ./...', ['PASS', 'PASS', 'PASS', 'SKIP', 'SKIP'], REAL),
  );

  it('is not started without its cluster, and its failure is not hidden', async () => {
    expect(await run('./with-cluster.sh none.yaml echo started')).toEqual({
      status: 1,
      output: expect.stringMatching(/^k8s-descompuesto: .*none\.yaml.*\n$/),
    });
    expect(await run('./with-cluster.sh single sh -c "exit 3"')).toEqual({ status: 3, output: '' });
  });
});
