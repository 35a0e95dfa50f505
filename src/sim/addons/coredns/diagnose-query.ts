/** Follows a failed query through the Corefile that a server has loaded, and names the plugin at which it ends. */

import type { DiagnosisContext, FailedQuery } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding, type Statement } from '../../diagnosis/finding.ts';
import { objectRef } from '../../diagnosis/refs.ts';
import { type CoreDns, viewOf } from './coredns.machine.ts';
import { blockFor, configsOf, isInAnyZone } from './corefile.ts';
import { hostsAnswer } from './hosts.ts';
import { resolve } from './resolve.ts';
import { rewriteName } from './rewrite.ts';

export const COREFILE = { resource: 'configmaps', namespace: 'kube-system', name: 'coredns' };
const subject = objectRef('ConfigMap', COREFILE.namespace, COREFILE.name);

export function whyNotResolved(context: DiagnosisContext, query: FailedQuery): Finding | undefined {
  const memory = context.processes<CoreDns>('coredns').find(({ id }) => id === query.server.id)?.memory;
  if (memory === undefined) return undefined;
  const { name } = query;
  const change = context.lastChangeToObject(COREFILE);
  const end = endOf(memory, query);
  const found = end && finding(end, change);
  const block = blockFor(memory.blocks, name);
  const to = block === undefined ? name : rewriteName(configsOf(block, 'rewrite'), name).name;
  return to === name ? found : finding({ kind: 'nameRewritten', subject, name, to }, found ?? change);
}

/** @returns undefined if the query gets to the plugin or the server that should know the name */
function endOf(memory: CoreDns, { name: asked, code, readFile }: FailedQuery): Statement | undefined {
  const { blocks } = memory;
  const sources = { blocks, view: viewOf(memory), isSynced: true, readFile };
  const { question, answer, upstreams, aliases = [] } = resolve(sources, { question: { name: asked, type: 'A' } });
  const { name } = question;
  const block = blockFor(blocks, aliases.at(-1)?.data ?? asked);
  if (block === undefined) return { kind: 'noServerBlock', subject, name };
  const hosts = block.plugins.get('hosts');
  if (hosts && hostsAnswer(hosts, question, readFile)?.code === 'SERVFAIL')
    return { kind: 'endsAtHosts', subject, name };
  const served = block.plugins.get('kubernetes')?.args;
  if (answer !== undefined || served?.length === 0 || isInAnyZone(name, served ?? [])) return undefined;
  const zones = block.zones.map((zone) => zone || '.').join(' ');
  if (name.includes('.svc.') && aliases.length === 0) return { kind: 'zoneNotServed', subject, name, zones };
  if (upstreams.length === 0) return { kind: 'notForwarded', subject, name, zones };
  return code === 'SERVFAIL' ? { kind: 'upstreamFails', subject, name, addresses: upstreams.join(', ') } : undefined;
}
