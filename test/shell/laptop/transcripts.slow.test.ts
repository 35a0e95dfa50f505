import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { oneIn, sweep } from '../../support/sweep.ts';
import { playTranscript } from './transcript.ts';

const directory = fileURLToPath(new URL('transcripts', import.meta.url));

const transcripts = readdirSync(directory)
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

describe('transcripts at the shell', () => {
  for (const transcript of sweep(transcripts, (name, index) => !LONG.includes(name) && oneIn(3)(name, index))) {
    it(transcript, async () => {
      const { wanted, said } = await playTranscript(join(directory, `${transcript}.txt`));
      expect(said).toBe(wanted);
    });
  }
});
