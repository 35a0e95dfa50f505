import type { Images } from '../../apps/catalogue/image-data.ts';

export const corednsImages = (): Images => ({
  'docker.io/coredns/coredns': {
    tags: '*',
    megabytes: 20,
    memoryMegabytes: 20,
    entrypoint: ['/coredns'],
    programs: { coredns: 'coredns' },
    standIn: { tcp: [53] },
  },
  'registry.k8s.io/coredns/coredns': {
    tags: 'v1.8.0..6 v1.9.3..4 v1.10.0..1 v1.11.0..4 v1.12.0..4 v1.13.0..2 v1.14.0..6',
    megabytes: 22,
    memoryMegabytes: 20,
    entrypoint: ['/coredns'],
    programs: { coredns: 'coredns' },
  },
});
