/** Data that the build computes once to make every start faster: parsed lessons, the first cluster, a booted cluster, the field descriptions. */
import { join } from 'node:path';
import { kubeadmFiles } from '../src/cluster/bootstrap/files.ts';
import { createWorld, NAMED_CLUSTERS } from '../src/cluster/world.ts';
import { loadTasks, TASKS_ASSET, taskFiles } from '../src/lessons/exam/library.ts';
import { formatSchemaError, loadLessons } from '../src/lessons/load.ts';
import { readPlacement } from '../src/lessons/placement.ts';
import { DEFAULT_IMAGE } from '../src/lessons/start/booted-world.ts';
import { lessonAssets } from '../src/lessons/start/build-output.ts';
import { makeImage } from '../src/lessons/start/make-image.ts';
import { nodeFiles } from '../src/node/files.ts';
import { createClusterReader } from '../src/tutor/cluster/cluster-view.ts';
import { kubernetesDescriptions } from './descriptions.ts';

/** @returns file contents by name; throws if a lesson has errors */
export async function precompute(root: string): Promise<Record<string, string>> {
  const folder = join(root, 'lessons-content');
  const { lessons, complaints: found } = loadLessons(nodeFiles, [folder]);
  const complaints = [...found];
  const placement = readPlacement(nodeFiles, join(folder, 'placement'), complaints);
  loadTasks({ ...nodeFiles, lessonSources: folder }, complaints);
  if (complaints.length > 0) throw new Error(complaints.map(formatSchemaError).join('\n'));
  return {
    ...lessonAssets(lessons),
    [DEFAULT_IMAGE.file]: await makeImage(DEFAULT_IMAGE.recipe),
    [TASKS_ASSET]: JSON.stringify(taskFiles(nodeFiles, folder)),
    'placement.json': JSON.stringify(placement),
    // The files of kubeadm, because signing their certificates takes a while.
    'small-cluster.json': JSON.stringify(Object.fromEntries(kubeadmFiles(NAMED_CLUSTERS.small))),
    // Shown while the simulator is loading.
    'first-cluster.json': JSON.stringify(createClusterReader(() => createWorld(NAMED_CLUSTERS.small, 1))()),
    descriptions: kubernetesDescriptions(root),
  };
}
