import type { Images } from '../../apps/catalogue/image-data.ts';

export const ingressNginxImages = (): Images => ({
  'registry.k8s.io/ingress-nginx/controller': {
    tags: '*',
    megabytes: 105,
    memoryMegabytes: 95,
    base: 'alpine',
    entrypoint: ['/usr/bin/dumb-init', '--'],
    cmd: ['/nginx-ingress-controller'],
    user: 'www-data',
    absentFiles: ['/etc/nginx/nginx.conf'],
    programs: {
      bash: 'busybox',
      curl: 'busybox',
      'nginx-ingress-controller': 'nginx-ingress-controller',
      'wait-shutdown': 'wait-shutdown',
    },
    standIn: { tools: 'nginx' },
  },
});
