/** Finds what is wrong with machines and the network between them, whether or not anybody has suffered from it yet. */

import type { FaultKind } from '../../../../sim/cluster/faults/faults.ts';
import { processesRunning } from '../../../../sim/cluster/observe/processes.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import { NFT_TABLE } from '../../../../sim/k8s/api/protocols/netfilter.ts';
import { configFromKubeconfig } from '../../../../sim/k8s/client/api-client.ts';
import { diskSpace } from '../../../../sim/kernel/files/disks.ts';
import { wallMs } from '../../../../sim/kernel/kernel.ts';
import type { Host } from '../../../../sim/kernel/state.ts';
import { checkKeyPair, parseCertificates } from '../../../../sim/lib/certificates/certificate.ts';
import { networkOf } from '../../../../sim/linux/network/connection-routing.ts';
import {
  inputOfKind,
  lastChangeToFile,
  lastChangeToNetwork,
  lastClockFault,
  lastLinkFault,
  lastMachineFault,
} from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, processOf, proven } from '../../core/finding.ts';
import { whyRoutes, whyTunnels } from '../network/pod-network.ts';
import { whyFirewalls } from '../network/test-packets.ts';
import { whyIgnoredManifest } from './static-pods.ts';

/** etcd asks for disks that sync in less than 10 ms. */
const SLOW_SYNC_US = 10_000;

const ALMOST_FULL = 0.99;

export function whyMachines(context: Investigation): readonly Finding[] {
  const hosts = [...context.state.hosts.values()].filter(({ powered }) => powered);
  return [
    ...hosts.flatMap((host) => {
      const { name, clockSkewMs, diskFull, fsyncUs } = host;
      const input = (kind: FaultKind) => inputOfKind(context, kind, name);
      return [
        ...(clockSkewMs === 0
          ? []
          : [
              finding(
                { kind: 'clockWrong', subject: machineRef(name), seconds: clockSkewMs / 1_000 },
                input('clock-skew'),
              ),
            ]),
        ...(diskFull ? [finding({ kind: 'diskFull', subject: machineRef(name) }, input('disk-full'))] : []),
        ...(fsyncUs > SLOW_SYNC_US
          ? [finding({ kind: 'diskSlow', subject: machineRef(name), ms: fsyncUs / 1_000 }, input('slow-disk'))]
          : []),
        ...whyFullMounts(context, host),
        ...whyFullConntrack(context, name),
        ...[whyNoTable(context, name), whyIgnoredManifest(context, name)].filter((each) => each !== undefined),
        ...whyRoutes(context, name),
        ...whyExpired(context, name),
        ...whyWrongKeys(context, host),
      ];
    }),
    ...whyFirewalls(context),
    ...whyTunnels(context),
    ...whyLinks(context),
    ...whyBalancers(context),
  ];
}

function whyFullConntrack(context: Investigation, host: string): readonly Finding[] {
  const { count, max } = networkOf(context.state, host).conntrack;
  return count < max
    ? []
    : [
        finding(
          { kind: 'conntrackFull', subject: machineRef(host), max },
          lastChangeToNetwork(context, host, 'sysctl'),
        ),
      ];
}

/** In nftables mode nobody notices when the table of kube-proxy is deleted, until a Service changes. */
export function whyNoTable(context: Investigation, host: string): Finding | undefined {
  const proxy = processOf(context, host, 'kube-proxy');
  const { nft, lastUpdatedMs = 0 } = proxy?.memory ?? {};
  const { nftables } = networkOf(context.state, host).netfilter;
  if (nft === undefined || lastUpdatedMs === 0 || nftables?.tables.has(NFT_TABLE) === true) return undefined;
  return finding({ kind: 'noTable', subject: machineRef(host) }, lastChangeToNetwork(context, host));
}

function whyFullMounts(context: Investigation, host: Host): readonly Finding[] {
  const full = [...host.smallDisks.keys()].filter((directory) => {
    const { sizeBytes, usedBytes } = diskSpace(host, directory);
    return usedBytes > ALMOST_FULL * sizeBytes;
  });
  return full.map((directory) =>
    finding(
      { kind: 'mountFull', subject: machineRef(host.name), directory },
      lastChangeToFile(context, host.name, (path) => path.startsWith(`${directory}/`)) ??
        lastMachineFault(context, host.name),
    ),
  );
}

/** The certificates and kubeconfigs of a machine that are no longer valid by its own clock. */
function whyExpired(context: Investigation, host: string): readonly Finding[] {
  const nowMs = wallMs(context.state, host);
  const expired = [...(context.state.hosts.get(host)?.files ?? [])].filter(([path, { content }]) => {
    if (!/^\/(etc\/kubernetes|var\/lib\/kubelet)\/.*\.(crt|pem|conf)$/.test(path)) return false;
    const pem = path.endsWith('.conf') ? certificateIn(content, path) : content;
    return parseCertificates(pem).some(({ notAfter }) => notAfter < nowMs);
  });
  return expired.map(([path]) =>
    finding(
      { kind: 'certificateExpired', subject: machineRef(host), path },
      inputOfKind(context, 'expire-certificate', host, path) ??
        lastChangeToFile(context, host, (changed) => changed === path) ??
        lastClockFault(context, host),
    ),
  );
}

/** A running server keeps its old certificate if the new one does not fit the key. */
function whyWrongKeys(context: Investigation, { name, files }: Host): readonly Finding[] {
  return [...files].flatMap(([path, { content }]) => {
    const keyPath = /^\/etc\/kubernetes\/pki\/.*\.crt$/.test(path) ? path.replace(/crt$/, 'key') : '';
    const key = files.get(keyPath)?.content;
    const input =
      key === undefined
        ? undefined
        : lastChangeToFile(context, name, (changed) => changed === path || changed === keyPath);
    if (input === undefined || checkKeyPair(content, key ?? '') === undefined) return [];
    return finding({ kind: 'wrongKey', subject: machineRef(name), certificate: path, key: keyPath }, input);
  });
}

function certificateIn(kubeconfig: string, path: string): string {
  const read = configFromKubeconfig(kubeconfig, path, '');
  return read.ok ? (read.config.tls.certificate ?? '') : '';
}

/** A load balancer without health checks does not notice that a server is gone; one that only checks the port misses a frozen server. */
function whyBalancers(context: Investigation): readonly Finding[] {
  return processesRunning(context.state, 'haproxy').flatMap(({ host, memory }) => {
    const { backends } = memory;
    const isSilent = (address: string, isChecked: boolean) =>
      context.state.listeners.get(address)?.process.paused ?? !isChecked;
    const dead = backends.filter(({ up, isChecked, address }) => up && isSilent(address, isChecked));
    if (dead.length === 0) return [];
    const names = dead.map(({ name }) => name).join(', ');
    return finding(
      { kind: 'deadBackend', subject: machineRef(host), servers: names },
      lastChangeToFile(context, host, (path) => path.endsWith('/haproxy.cfg')),
    );
  });
}

function whyLinks(context: Investigation): readonly Finding[] {
  return [...context.state.network.links].flatMap(([pair, { cut, loss, extraUs }]) => {
    if (!cut && loss === 0 && extraUs === 0) return [];
    const [from = '', to = ''] = pair.split('>');
    const link = { subject: machineRef(from), to: machineRef(to) };
    const input = proven(lastLinkFault(context, from, to));
    if (cut) return finding({ kind: 'cutOff', ...link }, input);
    if (loss > 0) return finding({ kind: 'packetsLost', ...link, percent: Math.round(loss * 100) }, input);
    return finding({ kind: 'packetsLate', ...link, ms: extraUs / 1_000 }, input);
  });
}
