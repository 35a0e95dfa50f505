import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  contentOf,
  deleteChains,
  fullTransaction,
  partialTransaction,
} from '../../../../src/sim/k8s/proxy/nft-table.ts';
import type { ProxyNodeConfig } from '../../../../src/sim/k8s/proxy/node-config.ts';
import { deleteService, newRuleSet, putService, putSlice, type RuleSet } from '../../../../src/sim/k8s/proxy/rules.ts';
import { joinHostPort } from '../../../../src/sim/lib/address.ts';
import { newNetfilter } from '../../../../src/sim/linux/netfilter/iptables.ts';
import { nft } from '../../../../src/sim/linux/netfilter/nft/command.ts';
import { evaluateRuleset } from '../../../../src/sim/linux/netfilter/nft/evaluate.ts';
import type { Ruleset } from '../../../../src/sim/linux/netfilter/nft/ruleset.ts';
import type { Verdict } from '../../../../src/sim/linux/netfilter/rule-evaluation.ts';
import { newPacket, type Packet } from '../../../../src/sim/linux/network/packet.ts';
import { configOf, oracle, servicesOf, slicesOf } from './oracle.ts';
import { service, slice } from './proxy-world.ts';

function applied(input: string, before?: Ruleset): Ruleset {
  const { stderr, ruleset } = nft({ ruleset: before, iptables: new Map(), nowUs: 0 }, ['-f', '-'], input);
  expect(stderr).toBe('');
  return ruleset!;
}

describe('in nftables mode, packets reach the same endpoints as in iptables mode', () => {
  for (const test of oracle()) {
    const config = { ...configOf(test.node), localhostNodePorts: false };
    const set = newRuleSet(config);
    for (const each of servicesOf(test)) putService(set, each);
    for (const each of slicesOf(test)) putSlice(set, each);
    const ruleset = applied(fullTransaction(contentOf(set), config, [], []));
    // NodePorts are not open on 127.0.0.1.
    for (const flow of test.flows.filter(({ to }) => !to.startsWith('127.')))
      it(`${test.id}: ${flow.from} to ${flow.to}`, () => {
        const [, ip = '', port = '', protocol = ''] = /^\[?(.*?)\]?:(\d+)\/(\w+)$/.exec(flow.to) ?? [];
        const outcomes = new Set<string>();
        let isMasqueraded = false;
        for (let draw = 0; draw < 40; draw++) {
          const source = { ip: flow.from, port: 40_000 };
          const packet = newPacket(protocol.toLowerCase() as 'tcp', source, { ip, port: Number(port) });
          outcomes.add(walk(ruleset, test.node.localIPs, packet, draw / 40));
          isMasqueraded ||= run(ruleset, test.node.localIPs, packet, 'nat', 'postrouting', 0).verdict === 'MASQUERADE';
        }
        const outcome = [...outcomes].sort().join(', ');
        // iptables mode ignores other ports of a cluster IP, and accepts health checks explicitly.
        const isOtherPort =
          flow.expect === 'NO_MATCH' && [...set.services.values()].some(({ spec }) => spec.clusterIP === ip);
        expect(outcome).toBe(isOtherPort ? 'REJECT' : flow.expect === 'ACCEPT' ? 'NO_MATCH' : flow.expect);
        if (/\d/.test(outcome)) expect(isMasqueraded).toBe(flow.masquerade);
      });
  }
});

/** Where a packet from outside goes: an endpoint, or the verdict of a filter. */
function walk(ruleset: Ruleset, localIPs: readonly string[], packet: Packet, random: number): string {
  const before = run(ruleset, localIPs, packet, 'filter', 'prerouting', random);
  if (before.verdict !== 'ACCEPT') return before.verdict;
  const nat = run(ruleset, localIPs, packet, 'nat', 'prerouting', random);
  if (nat.verdict === 'DNAT') {
    packet.destination = nat.ip;
    packet.destinationPort = nat.port!;
    packet.dnat = true;
  }
  const hook = localIPs.includes(packet.destination) ? 'input' : 'forward';
  const after = run(ruleset, localIPs, packet, 'filter', hook, random);
  if (after.verdict !== 'ACCEPT') return after.verdict;
  return nat.verdict === 'DNAT' ? joinHostPort(nat.ip, nat.port!) : 'NO_MATCH';
}

function run(
  ruleset: Ruleset,
  localIPs: readonly string[],
  packet: Packet,
  type: 'filter' | 'nat',
  hook: string,
  random: number,
): Verdict {
  const context = {
    netfilter: newNetfilter(),
    isLocal: (ip: string) => localIPs.includes(ip),
    nowUs: 0,
    random: () => random,
    trace: undefined,
  };
  return evaluateRuleset(context, ruleset, type, hook, { from: -1_000, to: 1_000 }, packet);
}

const CONFIG: ProxyNodeConfig = {
  nodeName: 'node-1',
  zone: '',
  nodeIP: '192.168.56.21',
  localIPs: ['127.0.0.1', '192.168.56.21'],
  ipFamily: 'IPv4',
  localDetector: { kind: 'cidr', cidr: '10.244.0.0/16' },
  masqueradeAll: false,
  masqueradeMark: '0x004000',
  randomFully: true,
  nfacct: false,
  localhostNodePorts: false,
  nodePortAddresses: ['192.168.56.21/32'],
  conntrackTCPBeLiberal: false,
};

/** One Service of each sort. */
function services(): RuleSet {
  const set = newRuleSet(CONFIG);
  const ports = [{ name: 'http', port: 80, protocol: 'TCP', nodePort: 30080 }] as const;
  putService(set, service('plain', '10.96.0.50'));
  putService(set, service('empty', '10.96.0.51', { type: 'NodePort', ports }));
  putService(set, service('sticky', '10.96.0.52', { sessionAffinity: 'ClientIP' }));
  const local = {
    type: 'LoadBalancer',
    externalTrafficPolicy: 'Local',
    loadBalancerSourceRanges: ['10.0.0.0/8'],
  } as const;
  const status = { loadBalancer: { ingress: [{ ip: '192.168.56.240' }] } };
  const balanced = service('balanced', '10.96.0.53', { ...local, ports: [{ ...ports[0], nodePort: 30081 }] });
  putService(set, { ...balanced, status });
  for (const name of ['plain', 'sticky', 'balanced']) putSlice(set, slice(name, ['10.244.1.2', '10.244.2.2']));
  return set;
}

describe('the table of kube-proxy', () => {
  const set = services();
  const text = fullTransaction(contentOf(set), CONFIG, ['10.96.0.0/12'], []);

  it('is written by the commands that the real nft was given for nft-recorded.txt', () => {
    expect(text).toBe(readFileSync(new URL('../../linux/kube-proxy.nft', import.meta.url), 'utf8'));
  });

  it('gets a new timeout of session affinity in a partial transaction', () => {
    const changed = services();
    const old = contentOf(changed);
    const sessionAffinityConfig = { clientIP: { timeoutSeconds: 10 } };
    putService(changed, service('sticky', '10.96.0.52', { sessionAffinity: 'ClientIP', sessionAffinityConfig }));
    const ruleset = applied(partialTransaction(old, contentOf(changed), 'IPv4'), applied(text));
    const { stdout } = nft({ ruleset, iptables: new Map(), nowUs: 0 }, ['list', 'ruleset'], '');
    expect(stdout.match(/timeout \d\w+/g)).toEqual(['timeout 10s', 'timeout 10s']);
  });

  it('is the same after partial transactions as after a full one', () => {
    const changed = services();
    let ruleset = applied(text);
    const old = contentOf(changed);
    for (const each of [...changed.services.values()].slice(1)) deleteService(changed, each);
    putSlice(changed, slice('plain', ['10.244.1.9']));
    const now = contentOf(changed);
    ruleset = applied(partialTransaction(old, now, 'IPv4'), ruleset);
    ruleset = applied(
      deleteChains(
        [...old.chains.keys()].filter((chain) => !now.chains.has(chain)),
        'IPv4',
      ),
      ruleset,
    );
    const list = (of: Ruleset) =>
      nft({ ruleset: of, iptables: new Map(), nowUs: 0 }, ['list', 'ruleset'], '').stdout.split('\n').sort();
    expect(list(ruleset)).toEqual(list(applied(fullTransaction(now, CONFIG, ['10.96.0.0/12'], []))));
  });
});
