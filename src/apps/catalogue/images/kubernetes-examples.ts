/** Images used in the examples of Kubernetes' documentation, and Google's samples. */

import type { ImageFile } from '../../../linux/containerd/images.ts';
import { NGINX_FILES } from '../../nginx/files.ts';
import { ZOOKEEPER_FILES } from '../../zookeeper/files.ts';
import type { Images } from '../image-data.ts';

/** Script that starts a redis replica in the guestbook's images. @source kubernetes/examples web/guestbook/redis-slave/run.sh */
function followerScript(leader: string, variable: string, option: string): ImageFile {
  const text = `#!/bin/bash

if [[ \${GET_HOSTS_FROM:-dns} == "env" ]]; then
  redis-server --${option} \${${variable}} 6379
else
  redis-server --${option} ${leader} 6379
fi
`;
  return { text, mode: 0o755 };
}

/** Readiness probe: `nodetool status` must list this pod as UN (up, normal). */
const CASSANDRA_READY = `#!/bin/bash
[[ "$(nodetool status | grep "$POD_IP")" == *UN* ]]
`;

export const kubernetesExamples = (): Images => ({
  'gcr.io/google-samples/cassandra': {
    tags: 'v11..14',
    megabytes: 140,
    memoryMegabytes: 520,
    base: 'debian',
    entrypoint: ['/usr/bin/dumb-init'],
    cmd: ['/run.sh'],
    env: ['CASSANDRA_DATA=/cassandra_data', 'CASSANDRA_NUM_TOKENS=32'],
    programs: { 'run.sh': 'cassandra', nodetool: 'nodetool', 'dumb-init': 'stand-in' },
    files: { '/ready-probe.sh': { text: CASSANDRA_READY, mode: 0o755 } },
    standIn: { tools: 'cqlsh' },
  },
  'gcr.io/google-samples/gb-frontend': {
    tags: 'v3..6',
    megabytes: 130,
    memoryMegabytes: 20,
    base: 'debian',
    entrypoint: ['docker-php-entrypoint'],
    cmd: ['apache2-foreground'],
    programs: { 'apache2-foreground': 'php-guestbook' },
  },
  'gcr.io/google-samples/gb-redis-follower': {
    tags: 'v1..2',
    megabytes: 38,
    memoryMegabytes: 7,
    base: 'debian',
    cmd: ['/run.sh'],
    programs: { 'redis-server': 'redis-server', 'redis-cli': 'redis-cli' },
    files: { '/run.sh': followerScript('redis-leader', 'REDIS_LEADER_SERVICE_HOST', 'replicaof') },
  },
  'gcr.io/google-samples/gb-redisslave': {
    tags: 'v1..3',
    megabytes: 40,
    memoryMegabytes: 7,
    base: 'debian',
    cmd: ['/run.sh'],
    programs: { 'redis-server': 'redis-server', 'redis-cli': 'redis-cli' },
    files: { '/run.sh': followerScript('redis-master', 'REDIS_MASTER_SERVICE_HOST', 'slaveof') },
  },
  'gcr.io/google-samples/hello-app': {
    tags: '1.0 2.0',
    megabytes: 11,
    memoryMegabytes: 5,
    base: 'alpine',
    cmd: ['./hello-app'],
    programs: { 'hello-app': 'hello-app' },
  },
  'gcr.io/google-samples/hello-frontend': {
    tags: '1.0',
    megabytes: 22,
    memoryMegabytes: 5,
    base: 'alpine',
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: 'nginx' },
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
  'gcr.io/google-samples/hello-go-gke': {
    tags: '1.0',
    megabytes: 12,
    memoryMegabytes: 5,
    cmd: ['/usr/bin/hello-go'],
    programs: { 'hello-go': 'hello-go' },
  },
  'gcr.io/google-samples/kubernetes-bootcamp': {
    tags: 'v1 v2',
    megabytes: 80,
    memoryMegabytes: 25,
    base: 'debian',
    programs: { node: 'kubernetes-bootcamp', curl: 'busybox' },
    cmd: ['node', 'server.js'],
  },
  'gcr.io/google-samples/node-hello': {
    tags: '1.0',
    megabytes: 250,
    memoryMegabytes: 25,
    base: 'debian',
    cmd: ['node', 'server.js'],
    programs: { node: 'node-hello' },
  },
  'gcr.io/google-samples/whereami': {
    tags: 'v1.0..2',
    megabytes: 60,
    memoryMegabytes: 25,
    base: 'debian',
    cmd: ['python', 'app.py'],
    standIn: { http: [8080] },
  },
  'gcr.io/google-samples/xtrabackup': {
    tags: '1.0',
    megabytes: 95,
    memoryMegabytes: 8,
    base: 'debian',
    cmd: ['bash'],
    programs: { mysql: 'busybox', ncat: 'busybox', xbstream: 'busybox', xtrabackup: 'busybox' },
  },
  'gcr.io/google-samples/zone-printer': {
    tags: '0.1..3',
    megabytes: 10,
    memoryMegabytes: 5,
    entrypoint: ['/zone-printer'],
    standIn: { http: [8080] },
  },
  'registry.k8s.io/busybox': {
    tags: '1.24 1.27 1.27.2 latest',
    megabytes: 0.7,
    memoryMegabytes: 0.5,
    base: 'busybox',
    cmd: ['sh'],
  },
  'registry.k8s.io/defaultbackend': {
    tags: '1.0..4',
    megabytes: 2,
    memoryMegabytes: 3,
    entrypoint: ['/server'],
    programs: { server: 'default-backend' },
  },
  'registry.k8s.io/defaultbackend-amd64': {
    tags: '1.1..5',
    megabytes: 2,
    memoryMegabytes: 3,
    entrypoint: ['/server'],
    programs: { server: 'default-backend' },
  },
  'registry.k8s.io/echoserver': {
    tags: '1.0..10 latest',
    megabytes: 43,
    memoryMegabytes: 8,
    base: 'alpine',
    entrypoint: ['/usr/local/bin/run.sh'],
    programs: { 'run.sh': 'kubernetes-echoserver' },
  },
  'registry.k8s.io/ingress-nginx/custom-error-pages': {
    tags: 'v1.0.0..2 v1.1.0..4 v1.2.0..9',
    megabytes: 6,
    memoryMegabytes: 5,
    cmd: ['/nginx-errors'],
    programs: { 'nginx-errors': 'nginx-errors' },
  },
  'registry.k8s.io/ingress-nginx/e2e-test-echo': {
    tags: 'v1.0.0..2 v1.1.0..4 v1.2.0..9',
    megabytes: 70,
    memoryMegabytes: 8,
    base: 'alpine',
    entrypoint: ['/usr/local/bin/run.sh'],
    programs: { 'run.sh': 'e2e-test-echo' },
  },
  'registry.k8s.io/goproxy': {
    tags: '0.1 latest',
    megabytes: 3,
    memoryMegabytes: 4,
    entrypoint: ['/goproxy'],
    standIn: { tcp: [8080] },
  },
  'registry.k8s.io/guestbook': {
    tags: 'v1..5 latest',
    megabytes: 30,
    memoryMegabytes: 10,
    entrypoint: ['./guestbook'],
    standIn: { http: [3000] },
  },
  'registry.k8s.io/hpa-example': {
    tags: 'latest',
    megabytes: 180,
    memoryMegabytes: 11,
    base: 'debian',
    cmd: ['apache2-foreground'],
    programs: { 'apache2-foreground': 'php-apache', curl: 'busybox' },
  },
  'registry.k8s.io/kubernetes-zookeeper': {
    tags: '1.0-3.4.10 1.0-3.4.9',
    megabytes: 120,
    memoryMegabytes: 110,
    base: 'ubuntu',
    env: ['ZOOKEEPER_VERSION=3.4.10'],
    programs: {
      'start-zookeeper': 'start-zookeeper',
      'zookeeper-ready': 'zookeeper-ready',
      'zkServer.sh': 'zookeeper',
      'zkCli.sh': 'busybox',
      nc: 'busybox',
      netstat: 'busybox',
    },
    files: ZOOKEEPER_FILES,
  },
  'registry.k8s.io/nginx': {
    tags: 'latest 1.7.9 1.8 1.9',
    megabytes: 50,
    memoryMegabytes: 5,
    base: 'debian',
    cmd: ['nginx', '-g', 'daemon off;'],
    programs: { nginx: 'nginx' },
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
    files: NGINX_FILES,
    standIn: { http: [80], tcp: [443] },
  },
  'registry.k8s.io/redis': {
    tags: 'e2e v1 latest',
    megabytes: 40,
    memoryMegabytes: 6,
    base: 'debian',
    cmd: ['redis-server'],
    programs: { 'redis-server': 'redis-server', 'redis-cli': 'redis-cli' },
    standIn: { tcp: [6379] },
  },
  'registry.k8s.io/redis-slave': {
    tags: 'v1..3 latest',
    megabytes: 40,
    memoryMegabytes: 7,
    base: 'debian',
    cmd: ['/run.sh'],
    programs: { 'redis-server': 'redis-server', 'redis-cli': 'redis-cli' },
    files: { '/run.sh': followerScript('redis-master', 'REDIS_MASTER_SERVICE_HOST', 'slaveof') },
  },
});
