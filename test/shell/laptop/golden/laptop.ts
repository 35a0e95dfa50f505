/** Creates a cluster like the recorded one and runs the recorded commands on its laptop. */
import { readFileSync } from 'node:fs';
import { createGateway } from '../../../../src/shell/laptop/gateway/gateway.ts';
import { createShell, type Shell } from '../../../../src/shell/laptop/prompt/shell.ts';
import { clusterPki, keyPair } from '../../../../src/sim/cluster/bootstrap/pki.ts';
import { registryOf } from '../../../../src/sim/cluster/programs.ts';
import { type ClusterSpec, createWorld, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import {
  CONTAINERD_DISK,
  type ContainerdDisk,
  findImage,
  storeImage,
} from '../../../../src/sim/linux/containerd/containerd-state.ts';
import { mask } from './masks.ts';
import type { Answer, Entry } from './recording.ts';

const CAPACITY = { cpu: '4', memory: '8Gi', disk: '50Gi', pods: 110 };
const SPEC: ClusterSpec = {
  ...NAMED_CLUSTERS.small,
  capacity: { controlPlane: CAPACITY, worker: CAPACITY, hosts: {} },
};
/** Shell functions and variables that the recorded commands use; runs before each of them. */
const PRELUDE = readFileSync(new URL('./prelude.sh', import.meta.url), 'utf8');

/** @returns the shell of the laptop, a minute after the cluster was created */
export async function openLaptop(): Promise<Shell> {
  const world = createWorld(SPEC, 1);
  world.advance(60_000_000);
  const shell = createShell(createGateway(world));
  await shell.runScript(credentials());
  for (const n of [1, 2, 3]) {
    await shell.runScript(`kubectl label node node-${n} topology.kubernetes.io/zone=zone-${n}`);
    giveImages(world, `node-${n}`);
  }
  return shell;
}

/** Adds the images that the recorded commands use, because the fake kubelet of the recording never had to pull any. */
function giveImages(world: World, node: string): void {
  const disk = world.kernel.state.hosts.get(node)?.disks.get(CONTAINERD_DISK) as ContainerdDisk;
  for (const name of ['busybox', 'busybox:1.36', 'nginx:1.27', 'nginx:1.28', 'nginx:1.29', 'nginx']) {
    const found = registryOf().lookUp(name);
    if (found.ok) storeImage(disk, found.image);
  }
  const tags = [1, 2, 3, 7, 9].map((version) => `docker.io/library/nginx:${version}`);
  findImage(disk, 'docker.io/library/nginx:latest')?.tags.push(...tags);
}

const setUps = readSetUps();

/** Runs a recorded command, after its set-up commands if it has any. */
export async function typeRecorded(shell: Shell, { id, command }: Entry): Promise<Answer> {
  const setUp = setUps.get(id);
  if (setUp !== undefined) await shell.runScript(`${PRELUDE}unset -f kubectl\n${setUp}`);
  return shell.runScript(PRELUDE + command);
}

/** The real control plane prints these lines in random order, because it iterates over Go maps or sorts events of the same second. */
const UNORDERED = ['03-errors:1438', '04-tables:1985', '04-tables:2396', '04-tables:2607', '08-raw-status:1366'];

/** @returns the output with masks for what differs between runs, such as times and random names */
export function shownAnswer({ id }: Entry, { stdout, stderr, exitCode }: Answer): Answer {
  const shown = (text: string) => (UNORDERED.includes(id) ? mask(text).split('\n').sort().join('\n') : mask(text));
  return { stdout: shown(stdout), stderr: shown(stderr), exitCode };
}

/** `03-errors:1349` → commands to run before it. */
function readSetUps(): ReadonlyMap<string, string> {
  const text = readFileSync(new URL('./set-up.txt', import.meta.url), 'utf8');
  return new Map(
    text
      .split(/^@ /m)
      .slice(1)
      .map((part) => [part.slice(0, part.indexOf('\n')), part.slice(part.indexOf('\n') + 1)]),
  );
}

/** Certificates of the recorded users, as files and in kubeconfigs. */
function credentials(): string {
  const { ca } = clusterPki(SPEC);
  const users = {
    admin: { cn: 'kubernetes-admin', o: ['system:masters'] },
    jane: { cn: 'jane', o: ['devs'] },
    'node-1': { cn: 'system:node:node-1', o: ['system:nodes'] },
  };
  const files = Object.entries(users).map(([name, subject]) => {
    const { certificate, key } = keyPair(SPEC, ca, 'golden', subject, ['client auth']);
    const config = `kubectl config --kubeconfig=${name}.kubeconfig`;
    return `cat > ${name}.crt <<'E'\n${certificate}E\ncat > ${name}.key <<'E'\n${key}E
${config} set-cluster c --server=https://192.168.56.11:6443 --certificate-authority=ca.crt
${config} set-credentials u --client-certificate=${name}.crt --client-key=${name}.key
${config} set-context c --cluster=c --user=u; ${config} use-context c\n`;
  });
  return `cat > ca.crt <<'E'\n${ca.certificate}E\n${files.join('')}cp admin.kubeconfig ~/.kube/config\nsed -i 's#: \\(ca\\|admin\\)\\.#: /root/\\1.#' ~/.kube/config\n`;
}
