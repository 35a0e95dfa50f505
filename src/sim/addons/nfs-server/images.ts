import type { Images } from '../../apps/catalogue/image-data.ts';

export const nfsServerImages = (): Images => ({
  'docker.io/itsthenetwork/nfs-server-alpine': {
    tags: 'latest 9 10 11 12',
    megabytes: 20,
    memoryMegabytes: 6,
    base: 'alpine',
    entrypoint: ['/usr/bin/nfsd.sh'],
    programs: { 'nfsd.sh': 'nfs-server' },
  },
  'registry.k8s.io/e2e-test-images/volume/nfs': {
    tags: '1.2..6',
    megabytes: 100,
    memoryMegabytes: 10,
    base: 'redhat',
    entrypoint: ['/usr/local/bin/run_nfs.sh', '/exports', '/'],
    programs: { 'run_nfs.sh': 'nfs-server' },
  },
});
