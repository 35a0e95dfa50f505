/** The images that contain the programs of this folder. */

import type { Images } from '../catalogue/image-data.ts';
import { localhostFiles } from '../catalogue/localhost-certificate.ts';

/** A user for tests of groups, which is in a second group. */
const IMAGE_USER = 'user-defined-in-image';

export const agnhostImages = (): Images => ({
  'registry.k8s.io/e2e-test-images/agnhost': {
    tags: '2.10..59',
    megabytes: 56,
    memoryMegabytes: 12,
    base: 'alpine',
    entrypoint: ['/agnhost'],
    cmd: ['pause'],
    programs: { agnhost: 'agnhost', 'agnhost-2': 'agnhost', bash: 'busybox', curl: 'busybox' },
    files: {
      ...localhostFiles(),
      '/uploads/.keep': '',
      '/etc/passwd': `root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/sbin/nologin\n${IMAGE_USER}:x:1000:1000::/home/${IMAGE_USER}:/bin/sh\n`,
      '/etc/group': `root:x:0:root\nnogroup:x:65533:\n${IMAGE_USER}:x:1000:\ngroup-defined-in-image:x:50000:${IMAGE_USER}\n`,
    },
    standIn: { tools: 'dig iperf' },
  },
  'registry.k8s.io/serve_hostname': {
    tags: '1.1 v1.3 v1.4 latest',
    megabytes: 3,
    memoryMegabytes: 4,
    base: 'busybox',
    // This program became a command of agnhost, unchanged.
    entrypoint: ['/agnhost', 'serve-hostname'],
    programs: { agnhost: 'agnhost' },
  },
});
