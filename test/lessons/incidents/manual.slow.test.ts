/** The example of a cause in docs/INCIDENTS.md. */
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';

function packWith(text: string): string {
  const pack = mkdtempSync(join(tmpdir(), 'k8sd-causes-'));
  mkdirSync(join(pack, 'causes'));
  writeFileSync(join(pack, 'causes/mine.yaml'), text);
  return pack;
}

const documented = /```yaml\n(area:[\s\S]*?)```/.exec(readFileSync('docs/INCIDENTS.md', 'utf8'))![1]!;

test('a pack adds the cause from the manual, and an error in it names its place', () => {
  expect(openCatalogue(nodeFiles, [packWith(documented)]).causes.at(-1)?.id).toBe('renamed-label');
  expect(() => openCatalogue(nodeFiles, [packWith(documented.replace('<app> -o', '<ap> -o'))])).toThrow(
    /mine\.yaml.*renamed-label.*lacks the role ap\b/,
  );
  expect(() => openCatalogue(nodeFiles, [packWith(documented.replace('shows:', 'show:'))])).toThrow(/mine\.yaml.*show/);
});
