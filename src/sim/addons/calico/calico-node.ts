/**
 * calico-node: Felix, which enforces network policies, and its health checks. Packets that no policy allows are dropped, so clients time out.
 * The network is in `bird.machine.ts`. Models projectcalico/calico v3.
 */

import { createApiClient, inClusterConfig } from '../../k8s/client/api-client.ts';
import { hostLinks } from '../../k8s/client/netlink.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { Io } from '../../kernel/io.ts';
import { mainProcessOf } from '../../linux/container/container-process.ts';
import { defineEnforcer } from '../network-policy/enforcer.machine.ts';
import { BGP_PORT } from '../shared/bgp-sessions.ts';
import { usedCniConfig } from '../shared/cni-directory.ts';
import { childName } from '../shared/program.ts';
import { ignoredVariables } from './ignored-settings.ts';
import { calicoLog } from './log.ts';
import { readPeers } from './peer-states.ts';

const HEALTH_PORT = 9_099;
const CNI_DIRECTORY = '/host/etc/cni/net.d';
/** For this long after its start, a node is ready only if all peers are connected; later one is enough. */
const STARTING_MS = 300_000;

export const calicoNodeProgram = defineEnforcer({
  name: 'calico-node',
  style: { pod: 'cali-fw-', policy: 'cali-pi-', hook: 'cali-', refusal: 'DROP' },
  health: ['/liveness', '/readiness'],
  begin(me, io) {
    // `calico-node -init` prepares the node for eBPF, and `-shutdown` records when it stopped.
    if (me.args.some((arg) => /^--?(init|shutdown)$/.test(arg))) {
      io.exit(0);
      return undefined;
    }
    // The kubelet's probes run `calico-node -felix-ready` in the same container.
    if (me.args.some((arg) => /^-(felix|bird)-(live|ready)$/.test(arg))) {
      const problem = felixProblem(io) ?? (me.args.includes('-bird-ready') ? birdProblem(io) : undefined);
      if (problem !== undefined) io.log(`calico/node is not ready: ${problem}`);
      io.exit(problem === undefined ? 0 : 1);
      return undefined;
    }
    const found = inClusterConfig(io, me.env, 'calico-node');
    if (!found.ok) {
      calicoLog(io, 'ERROR', 'startup/startup.go 158', `failed to create Kubernetes client: ${found.error}`);
      io.exit(1);
      return undefined;
    }
    reportUnsimulated(io, 'calico-node', ignoredVariables(me.env));
    me.node = me.env['NODENAME'] ?? io.host;
    me.syncPeriodMs = 90_000;
    me.filtersIpv6 = me.env['FELIX_IPV6SUPPORT'] !== 'false' && hostLinks(io).ipv6Interfaces.size > 0;
    io.listen(HEALTH_PORT);
    if (connectsPods(me.env, io)) startBird(me.env, io);
    else io.listen(BGP_PORT);
    calicoLog(io, 'INFO', 'felix/daemon.go 373', `Successfully loaded configuration. hostname="${me.node}"`);
    return createApiClient(found.config);
  },
  failed(io, error) {
    calicoLog(io, 'ERROR', 'felix/table.go 1330', `Failed to execute ip(6)tables-restore command output="${error}"`);
  },
});

/** Calico only enforces policies where another plugin connects the pods. */
function connectsPods(env: Readonly<Record<string, string>>, io: Io): boolean {
  return env['CALICO_NETWORKING_BACKEND'] !== 'none' && /"type": *"calico"/.test(usedCniConfig(io, CNI_DIRECTORY));
}

function startBird(env: Readonly<Record<string, string>>, io: Io): void {
  const name = childName(io, 'bird');
  io.spawn({ name, program: 'calico-bird', args: [], env, log: '', isInside: true });
}

function felixProblem(io: Io): string | undefined {
  const main = mainProcessOf(io);
  const isServing = io.processes().some(({ id, ports }) => id === main && ports.size > 0);
  const url = 'http://localhost:9099/readiness';
  return isServing
    ? undefined
    : `felix is not ready: Get "${url}": dial tcp 127.0.0.1:9099: connect: connection refused`;
}

/** @source node/pkg/health/health.go (checkBIRDReady) */
function birdProblem(io: Io): string | undefined {
  const peers = readPeers(io) ?? [];
  const missing = peers.flatMap(({ ip, isEstablished }) => (isEstablished ? [] : [ip]));
  const isStarting = io.wallMs() - io.modifiedMs('/var/lib/calico/nodename') < STARTING_MS;
  if (missing.length === 0 || (missing.length < peers.length && !isStarting)) return undefined;
  return `BIRD is not ready: BGP not established with ${missing.join()}`;
}
