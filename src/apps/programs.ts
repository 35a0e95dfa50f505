/** Programs of containerd and of container images. */

import type { Program } from '../kernel/kernel.ts';
import { containerdProgram } from '../linux/containerd/containerd.machine.ts';
import { shimProgram } from '../linux/containerd/shim.machine.ts';
import { busyboxProgram } from './busybox/busybox.machine.ts';
import { kubectlProgram } from './kubectl/kubectl.machine.ts';
import { nginxProgram } from './nginx/nginx.machine.ts';
import { nodeProgram } from './node/node.machine.ts';
import { perlProgram } from './perl/perl.machine.ts';
import { pythonProgram } from './python/python.machine.ts';
import { bitnamiRedisProgram, redisClientProgram, redisServerProgram } from './redis/redis.machine.ts';
import { serverPrograms } from './shared/server.machine.ts';
import { ownProgram } from './stand-ins/own-program.machine.ts';
import { standInProgram } from './stand-ins/stand-in.machine.ts';
import { certgenProgram } from './webhook-certgen/webhook-certgen.machine.ts';

export const runtimePrograms: readonly Program[] = [
  containerdProgram,
  shimProgram,
  busyboxProgram,
  kubectlProgram,
  nginxProgram,
  nodeProgram,
  ownProgram,
  perlProgram,
  pythonProgram,
  ...serverPrograms,
  bitnamiRedisProgram,
  redisClientProgram,
  redisServerProgram,
  standInProgram,
  certgenProgram,
];
