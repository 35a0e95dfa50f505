/** The images that contain the programs of this folder. */

import type { Images } from '../catalogue/image-data.ts';
import { helloFiles, NGINX_FILES, UNPRIVILEGED_NGINX_FILES } from './files.ts';

const CACHE = { '/var/cache/nginx': { mode: 0o755, uid: 0 } };
const UNPRIVILEGED_CACHE = { '/var/cache/nginx': { mode: 0o775, uid: 101 } };

export const nginxImages = (): Images => ({
  'docker.io/bprashanth/nginxhttps': {
    tags: '1.0',
    megabytes: 50,
    memoryMegabytes: 5,
    base: 'debian',
    cmd: ['/home/auto-reload-nginx.sh'],
    programs: { nginx: 'nginx' },
    directories: CACHE,
    files: {
      ...NGINX_FILES,
      '/home/auto-reload-nginx.sh': { text: "#!/bin/sh\nexec nginx -g 'daemon off;'\n", mode: 0o755 },
    },
  },
  'docker.io/library/nginx': {
    tags: 'latest stable mainline 1.7..31',
    variants: 'perl otel',
    versions:
      '1.29.4 1.31.4 1.30.4 1.28.3 1.27.5 1.26.3 1.25.5 1.24.0 1.23.4 1.22.1 1.21.6 1.20.2 1.19.10 1.18.0 1.17.10 1.16.1 1.15.12 1.14.2 1.13.12 1.12.2 1.11.13 1.10.3 1.9.15 1.8.1 1.7.12',
    megabytes: 72,
    memoryMegabytes: 6,
    base: 'debian',
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['nginx', '-g', 'daemon off;'],
    env: ['NGINX_VERSION={version}'],
    programs: { nginx: 'nginx', 'docker-entrypoint.sh': 'nginx', curl: 'busybox', envsubst: 'busybox' },
    directories: CACHE,
    files: NGINX_FILES,
  },
  'docker.io/nginxdemos/hello': {
    tags: '*',
    megabytes: 17,
    memoryMegabytes: 4,
    base: 'alpine',
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: 'nginx', 'docker-entrypoint.sh': 'nginx' },
    directories: CACHE,
    files: helloFiles(80, false),
    whereTag: { text: { files: helloFiles(80, true) } },
  },
  'docker.io/nginxdemos/nginx-hello': {
    tags: 'latest plain-text',
    megabytes: 17,
    memoryMegabytes: 4,
    base: 'alpine',
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['nginx', '-g', 'daemon off;'],
    user: 'nginx',
    programs: { nginx: 'nginx', 'docker-entrypoint.sh': 'nginx' },
    directories: UNPRIVILEGED_CACHE,
    files: helloFiles(8080, false),
    whereTag: { text: { files: helloFiles(8080, true) } },
  },
  'docker.io/nginxinc/nginx-unprivileged': {
    tags: '*',
    megabytes: 72,
    memoryMegabytes: 6,
    base: 'debian',
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['nginx', '-g', 'daemon off;'],
    user: '101',
    env: ['NGINX_VERSION={version}'],
    programs: { nginx: 'nginx', 'docker-entrypoint.sh': 'nginx' },
    directories: UNPRIVILEGED_CACHE,
    files: UNPRIVILEGED_NGINX_FILES,
  },
  'docker.io/praqma/network-multitool': {
    tags: 'latest minimal extra fedora',
    megabytes: 45,
    memoryMegabytes: 6,
    base: 'alpine',
    entrypoint: ['/docker-entrypoint.sh'],
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: 'nginx', bash: 'busybox', curl: 'busybox' },
    directories: CACHE,
    files: NGINX_FILES,
    standIn: { http: [80], tcp: [443], tools: 'dig tcpdump' },
  },
  'docker.io/wbitt/network-multitool': {
    tags: 'latest minimal extra fedora alpine-extra alpine-minimal openshift',
    megabytes: 45,
    memoryMegabytes: 6,
    base: 'alpine',
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: 'nginx', bash: 'busybox', curl: 'busybox' },
    directories: CACHE,
    files: NGINX_FILES,
    entrypoint: ['/docker-entrypoint.sh'],
    standIn: { http: [80], tcp: [443], tools: 'dig tcpdump' },
  },
  'gcr.io/google-samples/hello-frontend': {
    tags: '1.0',
    megabytes: 22,
    memoryMegabytes: 5,
    base: 'alpine',
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: 'nginx' },
    directories: CACHE,
    files: {
      ...NGINX_FILES,
      '/etc/nginx/conf.d/default.conf': `upstream Backend {
    server hello;
}

server {
    listen 80;

    location / {
        proxy_pass http://Backend;
    }
}
`,
    },
    standIn: { http: [80] },
  },
  'registry.k8s.io/e2e-test-images/nginx': {
    tags: '1.14-1..4 1.15-1..4 1.27-0 1.27.0-1..2 1.28.0-1..2',
    megabytes: 45,
    memoryMegabytes: 5,
    base: 'alpine',
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: 'nginx' },
    directories: CACHE,
    files: NGINX_FILES,
    standIn: { http: [80] },
  },
  'registry.k8s.io/nginx': {
    tags: 'latest 1.7.9 1.8 1.9',
    megabytes: 50,
    memoryMegabytes: 5,
    base: 'debian',
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: 'nginx' },
    directories: CACHE,
    files: NGINX_FILES,
    standIn: { http: [80], tcp: [443] },
  },
  'registry.k8s.io/nginx-slim': {
    tags: '0.1..27 latest',
    megabytes: 45,
    memoryMegabytes: 5,
    base: 'debian',
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: 'nginx', curl: 'busybox' },
    directories: CACHE,
    files: NGINX_FILES,
    standIn: { http: [80], tcp: [443] },
  },
});
