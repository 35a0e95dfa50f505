/** Reads the options of `createCluster` and boots the cluster. */

import { nextTurn } from '../../platform/next-turn.ts';
import { readyWorld } from '../../shell/boot/booted-world.ts';
import { type ClusterSpec, parseClusterSpec } from '../../sim/cluster/world.ts';
import { describeWith, descriptionSource } from '../../sim/k8s/api/encoding/description-source.ts';
import { nodeFiles } from '../nodejs/files.ts';
import type { Cluster, ClusterOptions, Incident, IncidentOptions } from './api.ts';
import { checkOptions, checkSwitch, isPlainObject, shown } from './arguments.ts';
import { clusterOf } from './cluster.ts';
import { clusterFor, type DumpOptions } from './cluster-for.ts';
import { fakeClockOf } from './fake-clock.ts';
import { sparePortOpened } from './ports.ts';

const OPTIONS = ['cluster', 'seed', 'images', 'timers', 'withSecrets'];

const described = descriptionSource();
describeWith(() => nodeFiles.asset('descriptions') ?? described());

export async function createCluster(options: ClusterOptions = {}): Promise<Cluster> {
  checkOptions('createCluster', options, OPTIONS, "{ cluster: 'small' }");
  const { cluster = 'small', seed = 1, images, timers, withSecrets } = options;
  if (!Number.isSafeInteger(seed) || seed < 0)
    throw new Error(`createCluster: seed must be a whole number, not ${shown(seed)}.`);
  checkSwitch('createCluster', 'withSecrets', withSecrets);
  if (images !== undefined && !isPlainObject(images))
    throw new Error(`createCluster: images must be an object such as { 'shop:1.2': {} }, not ${shown(images)}.`);
  const fakeClock = timers === undefined ? undefined : fakeClockOf(timers);
  const own = images === undefined ? undefined : parsed({ images }).images;
  const spec = withImages(specOf(cluster, { images: own, withSecrets: withSecrets === true }), own);
  // Not at the exit, because test runners kill their workers.
  const world = await readyWorld(spec, seed, nodeFiles, (write) => void nextTurn().then(write));
  const created = clusterOf(world, fakeClock);
  await sparePortOpened();
  return created;
}

export async function createIncident(options?: IncidentOptions): Promise<Incident> {
  return (await import('./create-incident.ts')).drawnIncident(options);
}

function specOf(cluster: unknown, options: DumpOptions): ClusterSpec {
  if (isPlainObject(cluster)) return parsed(cluster);
  if (typeof cluster !== 'string')
    throw new Error(`createCluster: cluster must be a name, the path of a file or an object, not ${shown(cluster)}.`);
  const spec = clusterFor(cluster, { ...options, onWarning: warn });
  if (typeof spec === 'string') throw new Error(`createCluster: ${spec}`);
  return spec;
}

function withImages(spec: ClusterSpec, images: ClusterSpec['images']): ClusterSpec {
  return images === undefined ? spec : { ...spec, images: { ...spec.images, ...images } };
}

function parsed(fields: object): ClusterSpec {
  const result = parseClusterSpec(JSON.stringify(fields));
  if (!result.ok) throw new Error(`createCluster: ${result.errors.join('; ')}.`.replace(/\?\.$/, '?'));
  for (const warning of result.warnings) warn(`${warning}.`);
  return result.spec;
}

function warn(warning: string): void {
  process.emitWarning(`createCluster: ${warning}`);
}
