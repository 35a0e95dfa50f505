/** Programs of containerd and of container images. */
import type { Program } from '../kernel/kernel.ts';
import { containerdProgram } from './containerd.machine.ts';
import { busyboxProgram } from './programs/busybox.machine.ts';
import { certManagerProgram } from './programs/cert-manager.machine.ts';
import { kubectlProgram } from './programs/kubectl.machine.ts';
import { nginxProgram } from './programs/nginx.machine.ts';
import { nodeProgram } from './programs/node.machine.ts';
import { ownProgram } from './programs/own-program.machine.ts';
import { perlProgram } from './programs/perl.machine.ts';
import { pythonProgram } from './programs/python.machine.ts';
import { bitnamiRedisProgram, redisClientProgram, redisServerProgram } from './programs/redis.machine.ts';
import { serverPrograms } from './programs/server.machine.ts';
import { standInProgram } from './programs/stand-in.machine.ts';
import { certgenProgram } from './programs/webhook-certgen.machine.ts';
import { shimProgram } from './shim.machine.ts';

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
  certManagerProgram,
];
