/** File names whose accents are separate characters, in the folder of `--files`. */

import fs, { mkdtempSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { contentOf } from '../../../src/host/nodejs/folder/read-folder.ts';
import { has } from '../../support/tools.ts';

/** Lists names as macOS may. */
function listDecomposed(): void {
  const { readdirSync } = fs;
  Object.assign(fs, { readdirSync: (path: string) => readdirSync(path).map((name) => name.normalize('NFD')) });
  syncBuiltinESMExports();
  onTestFinished(() => {
    Object.assign(fs, { readdirSync });
    syncBuiltinESMExports();
  });
}

test.skipIf(!has('Linux')).each(['NFC', 'NFD'])(
  'a name is composed only if the disk takes that spelling: %s',
  (form) => {
    const folder = mkdtempSync(join(tmpdir(), 'k8sd-names-'));
    const name = 'ñ.txt'.normalize(form);
    writeFileSync(join(folder, name), 'text');
    listDecomposed();
    expect(contentOf(folder, { readings: new Map(), gitSettings: new Map() })?.files.get(name)?.text).toBe('text');
  },
);
