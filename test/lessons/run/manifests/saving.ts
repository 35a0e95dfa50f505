import { nameOf, readManifests } from '../../../../src/lessons/projects/manifests.ts';
import { refused } from '../../../../src/lessons/projects/places.ts';
import { openLaptop } from '../../../shell/laptop/transcript.ts';

/** @returns a function that says what a project answers when a text is saved as `a.yaml`. A dry run keeps the cluster as it is */
export async function clusterWith(existing: string) {
  const { shell } = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
  if (existing !== '') await shell.runScript('kubectl apply -f -', { stdin: existing });
  return async (text: string) => {
    const read = readManifests({ 'a.yaml': text });
    if (!read.ok) return read.problem;
    for (const manifest of read.manifests) {
      const { exitCode, stderr } = await shell.runScript('kubectl apply --dry-run=server -f -', {
        stdin: manifest.text,
      });
      if (exitCode !== 0) return refused(manifest, stderr, manifest.objects.map(nameOf).join(' '));
    }
    return undefined;
  };
}
