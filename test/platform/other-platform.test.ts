/** The tutor on a platform other than Node, as in a browser. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../src/node/files.ts';
import { joinPath } from '../../src/platform/path.ts';
import { setUpTutor } from '../../src/tutor/set-up.ts';
import { createTheme } from '../../src/ui/theme.ts';
import { createTutor } from '../../src/ui/tutor.ts';
import { memoryPlatform } from '../memory-platform.ts';
import { frameOf } from '../ui/render.tsx';

const written = fileURLToPath(new URL('../../lessons-content/tour/03-press-enter', import.meta.url));

test('a lesson can be left and resumed without disk, terminal or other programs', async () => {
  const platform = memoryPlatform();
  for (const name of nodeFiles.list(written) ?? [])
    platform.files.save(joinPath('/lessons/press-enter', name), nodeFiles.read(joinPath(written, name)) ?? '');
  const theme = createTheme({ hasColour: false, isAscii: false });
  const open = () =>
    setUpTutor({ platform, directory: '/kept', theme, language: 'en', lessonFolders: ['/lessons'] }, {});

  const first = await open();
  const app = createTutor({ ...first, onQuit: () => {}, onBug: (error) => expect(error).toBeUndefined() });
  app.resize(100, 30);
  expect(frameOf(app.scene()).join('\n')).toContain('What happens when you press Enter');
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
