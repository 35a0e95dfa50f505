/** Explains names that CoreDNS does not resolve although it runs. */

import type { Diagnosis, DiagnosisContext } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding, latest } from '../../diagnosis/finding.ts';
import { machineRef } from '../../diagnosis/refs.ts';
import { isIpv4 } from '../../lib/network/resolver.ts';
import { subnetOf } from '../../linux/network/host.ts';
import type { CoreDns } from './coredns.machine.ts';
import { blockFor, isInZone } from './corefile.ts';
import { COREFILE, whyNotResolved } from './diagnose-query.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

export const corednsDiagnosis: Diagnosis = {
  words: { en: english, es: spanish },
  networkProblems: (context) => [whyNoUpstream(context)],
  whyNotResolved,
  whyUnknownDomain(context, { host, domain, change }) {
    if (context.processes<CoreDns>('coredns').every(({ memory }) => serves(memory, domain))) return undefined;
    const input = latest(change, context.lastChangeToObject(COREFILE));
    return input && finding({ kind: 'unknownDomain', subject: machineRef(host), domain }, input);
  },
};

/** It forwards other names to a machine's address at which no name server listens. */
function whyNoUpstream(context: DiagnosisContext): Finding | undefined {
  const { hosts, listeners } = context.state;
  const [server] = context.processes<CoreDns>('coredns');
  const [, ...upstreams] = blockFor(server?.memory.blocks ?? [], 'example.org')?.plugins.get('forward')?.args ?? [];
  const machines = subnetOf(hosts.get('laptop')?.ip ?? '');
  const isDead = (ip: string) => isIpv4(ip) && subnetOf(ip) === machines && !listeners.has(`${ip}:53`);
  if (upstreams.length === 0 || !upstreams.every(isDead)) return undefined;
  return finding({ kind: 'noUpstream', addresses: upstreams.join(', ') }, context.lastChangeToObject(COREFILE));
}

function serves({ blocks }: CoreDns, domain: string): boolean {
  const name = `kubernetes.default.svc.${domain}`;
  const zones = blockFor(blocks, name)?.plugins.get('kubernetes')?.args;
  return zones?.length === 0 || zones?.some((zone) => isInZone(name, zone.replace(/\.$/, ''))) === true;
}
