/** The images that contain the programs of this folder. */

import { ALPINE_NETWORK_TOOLS } from '../catalogue/base-systems.ts';
import type { ImageData, Images } from '../catalogue/image-data.ts';
import { localhostFiles } from '../catalogue/localhost-certificate.ts';

/** A user for tests of groups, which is in a second group. */
const IMAGE_USER = 'user-defined-in-image';

function agnhost(): ImageData {
  return {
    tags: '2.10..66',
    megabytes: 56,
    memoryMegabytes: 12,
    base: 'alpine',
    entrypoint: ['/agnhost'],
    cmd: ['pause'],
    programs: {
      agnhost: 'agnhost',
      'agnhost-2': 'agnhost',
      bash: 'busybox',
      coredns: 'coredns',
      curl: 'busybox',
      host: 'busybox',
      ss: 'busybox',
    },
    files: {
      ...localhostFiles(),
      ...ALPINE_NETWORK_TOOLS,
      '/uploads/.keep': '',
      '/etc/passwd': `root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/sbin/nologin\n${IMAGE_USER}:x:1000:1000::/home/${IMAGE_USER}:/bin/sh\n`,
      '/etc/group': `root:x:0:root\nnogroup:x:65533:\n${IMAGE_USER}:x:1000:\ngroup-defined-in-image:x:50000:${IMAGE_USER}\n`,
    },
    standIn: { tools: 'coredns dig iperf ipcmk lscpu lsipc lsns prlimit socat tc' },
  };
}

/** agnhost's file server, with a file that names the picture of an animal: two versions of one application for a rolling update. */
function updateDemo(animal: string): ImageData {
  const base = agnhost();
  const files = { ...base.files, '/data.json': `${JSON.stringify({ image: `${animal}.jpg` }, null, 2)}\n` };
  return { ...base, tags: '1.4..8', cmd: ['test-webserver'], files };
}

export const agnhostImages = (): Images => ({
  'registry.k8s.io/e2e-test-images/agnhost': agnhost(),
  'registry.k8s.io/e2e-test-images/kitten': updateDemo('kitten'),
  'registry.k8s.io/e2e-test-images/nautilus': updateDemo('nautilus'),
  'registry.k8s.io/e2e-test-images/nonewprivs': {
    tags: '1.3..4',
    megabytes: 3,
    memoryMegabytes: 1,
    base: 'alpine',
    cmd: ['nnp'],
    programs: { nnp: 'nnp' },
    files: { '/usr/local/bin/nnp': { text: '', mode: 0o6755 } },
  },
  'registry.k8s.io/serve_hostname': {
    tags: '1.1 v1.3 v1.4 latest',
    megabytes: 3,
    memoryMegabytes: 4,
    base: 'busybox',
    // This program became a command of agnhost.
    entrypoint: ['/agnhost', 'serve-hostname'],
    programs: { agnhost: 'agnhost' },
  },
});
