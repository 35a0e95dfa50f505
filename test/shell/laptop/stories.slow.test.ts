import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { oneIn, sweep } from '../../support/sweep.ts';
import { playStory } from './story.ts';

const directory = fileURLToPath(new URL('stories', import.meta.url));

const stories = readdirSync(directory)
  .filter((file) => file.endsWith('.txt'))
  .map((file) => file.replace('.txt', ''));
/** These take most of the time, so the sample leaves them out. */
const LONG = [
  'apiserver-count',
  'apiserver-settings',
  'autoscaling',
  'calico',
  'cloud',
  'cloud-causes',
  'cloud-disks',
  'cluster-autoscaler',
  'confinement',
  'csi',
  'csi-host-path',
  'csi-lost-node',
  'dual-stack',
  'editing',
  'encryption',
  'etcd-files',
  'etcd-lost-data',
  'etcd-replaced-member',
  'etcd-restored-member',
  'flannel',
  'helm-cloud',
  'helm-pod-networks',
  'helm-storage',
  'kube-prometheus-stack',
  'kube-router',
  'kubeadm-ha',
  'kubeadm-install',
  'kubeadm-skew',
  'lab',
  'limits',
  'load-balancers',
  'load-generators',
  'nfs',
  'patterns',
  'pod-addresses',
  'prometheus',
  'prometheus-adapter',
  'rejoining',
  'restore',
  'storage-addons',
];

describe('stories at the shell', () => {
  for (const story of sweep(stories, (name, index) => !LONG.includes(name) && oneIn(3)(name, index))) {
    it(story, async () => {
      const { wanted, said } = await playStory(join(directory, `${story}.txt`));
      expect(said).toBe(wanted);
    });
  }
});
