/** The tutor on a platform other than Node, as in a browser. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import { joinPath } from '../../src/platform/path.ts';
import { setUpTutor } from '../../src/ui/tutor/app/set-up.ts';
import { memoryPlatform } from '../support/memory-platform.ts';
import { drive } from '../ui/ink/open-tutor.ts';

const written = fileURLToPath(new URL('../../lessons-content/tour/08-press-enter', import.meta.url));

test('a lesson can be left and resumed without disk, terminal or other programs', async () => {
  const platform = memoryPlatform();
  for (const name of nodeFiles.list(written) ?? [])
    platform.files.save(joinPath('/lessons/press-enter', name), nodeFiles.read(joinPath(written, name)) ?? '');
  const open = () => setUpTutor({ platform, directory: '/kept', language: 'en', lessonFolders: ['/lessons'] }, {});

  const first = await open();
  const app = drive(first);
  expect(app.screen()).toContain('What happens when you press Enter');
  app.close();
  expect(app.bug()).toBeUndefined();
  const run = (await first.lessons.start('press-enter'))!;
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  await run.cluster.shell().run('kubectl get nodes', write, new AbortController().signal);
  expect(output).toContain('Ready');
  run.next();
  first.lessons.keep();

  const again = (await (await open()).lessons.start('press-enter'))!;
  expect(again).toMatchObject({ arrival: 'back', typedBefore: ['kubectl get nodes'] });
  expect(again.view('en').stepIndex).toBe(1);
}, 60_000);
