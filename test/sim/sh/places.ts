/** The places where a recorded script must give the recorded answer. */

import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createSessionMemory } from '../../../src/shell/laptop/prompt/shell.ts';
import { quote } from '../../../src/shell/laptop/text/bash-text.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { runInContainer } from '../apps/container-shell.ts';
import { DIRECTORY, ENVIRONMENT, isForBusybox, type Result } from './table.ts';

type Place = (script: string) => Result | Promise<Result>;

const env = { ...ENVIRONMENT, PATH: '/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin' };
const inDirectory = (shell: string, script: string) => [
  'sh',
  '-c',
  `cd ${DIRECTORY}; unset OLDPWD; exec ${shell} -c "$1"`,
  'sh',
  script,
];

/** Tools of the machines that Debian's image lacks. */
const INSTALLED = 'bc clear column curl envsubst free hexdump jq openssl pgrep pkill ps tree watch wget xxd'.split(' ');

const inBusybox: Place = (script) => runInContainer(inDirectory('sh', script), { env });
const inDebian: Place = (script) =>
  runInContainer(inDirectory('bash', script), { env, image: 'docker.io/library/debian:12', installed: INSTALLED });

/** A cluster that has not booted is enough. */
function onLaptop(script: string): Promise<Result> {
  const gateway = createGateway(createWorld(NAMED_CLUSTERS.single, 1));
  const memory = createSessionMemory(gateway);
  const result = { stdout: '', stderr: '' };
  const screen = { out: (text: string) => (result.stdout += text), err: (text: string) => (result.stderr += text) };
  const shell = memory.open('laptop', 'root');
  return shell
    .runScript(`cd ${DIRECTORY}; unset OLDPWD; exec bash -c ${quote(script)}`, screen, new AbortController().signal)
    .then(({ exitCode }) => {
      shell.hangUp();
      return { ...result, status: exitCode };
    });
}

export function placesFor(file: string): Readonly<Record<string, Place>> {
  return isForBusybox(file) ? { 'a busybox pod': inBusybox } : { 'a Debian pod': inDebian, 'the laptop': onLaptop };
}
