/** The environment of all tests and of the programs that they start: a folder for temporary files, which is deleted at the end. */
import { chmodSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { reportSkippedCases } from './kubernetes-cases.ts';
import { goSetting, missingTools, reportSkippedTests } from './tools.ts';

export function setup(): () => void {
  if (process.env['K8SD_REQUIRE_TOOLS']) {
    const missing = missingTools();
    if (missing.length > 0)
      throw new Error(`Tests would be skipped without ${missing.join(', ')}. .ci/install-tools installs them.`);
  }
  // On macOS the path of the temporary folder has a link in it, and programs report the real path.
  const folder = mkdtempSync(join(realpathSync(tmpdir()), 'k8sd-'));
  // Some tests run programs as another user.
  chmodSync(folder, 0o755);
  process.env['TMPDIR'] = folder;
  // Go keeps its usual build cache, because filling an empty one takes minutes.
  process.env['GOCACHE'] = goSetting('GOCACHE');
  // No other test writes to the user's cache, or leaves a process behind that does. The tests of the cache turn it on.
  process.env['XDG_CACHE_HOME'] = join(folder, 'cache');
  process.env['K8SD_NO_CACHE'] = '1';
  // `built-program.ts` looks once, instead of every start of the program.
  process.env['K8SD_TRUST_DIST'] = '1';
  // The tests reach only their own servers, and Node would read these certificates at each of several hundred starts.
  delete process.env['NODE_EXTRA_CA_CERTS'];
  return () => {
    reportSkippedCases();
    reportSkippedTests();
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  };
}
