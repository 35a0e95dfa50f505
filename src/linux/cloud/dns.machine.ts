/** The cloud's name server: answers for its zone with the records of the cloud's API, and leaves out targets that fail their health check. */
import {
  CLOUD_FILE,
  type CloudData,
  type CloudRecord,
  HEALTH_CHECKS_FILE,
  readCloud,
} from '../../k8s/api/protocols/cloud.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import type { DnsAnswer, DnsQuestion, DnsRecord, DnsType } from '../../lib/network/dns.ts';
import { SECOND } from '../../lib/units.ts';

interface CloudDns {
  /** `record/target` of those that failed their last check. */
  readonly ill: Set<string>;
  /** Number of answers; each begins with the next target of a name, which spreads its visitors. */
  answers: number;
}

type Ctx = Context<CloudDns, Io>;
type Args = { context: Ctx; event: KernelEvent };

const CHECK_US = 10 * SECOND;

export const cloudDnsMachine = setup({
  types: {} as { context: Ctx; events: KernelEvent },
  actions: {
    start: ({ context }: Args) => {
      context.io.listen(53, { ip: context.io.ip });
      context.io.watchFiles(HEALTH_CHECKS_FILE);
      check(context);
    },
    answer: ({ context: { me, io }, event }: Args) => {
      const text = io.readFile(CLOUD_FILE);
      const question = event['body'] as DnsQuestion;
      const failed: DnsAnswer = { code: 'SERVFAIL', authoritative: false, answers: [] };
      io.reply(event['call'] as CallId, text === undefined ? failed : answerFrom(readCloud(text), question, me));
      me.answers++;
    },
    check: ({ context }: Args) => check(context),
    checked,
  },
}).createMachine({
  id: 'cloud-dns',
  context: givenByKernel,
  initial: 'serving',
  states: {
    serving: {
      entry: 'start',
      on: {
        REQUEST: { actions: 'answer' },
        FILE_CHANGED: { actions: 'check' },
        CHECK: { actions: 'check' },
        CONNECTED: { actions: 'checked' },
        REPLY: { actions: 'checked' },
      },
    },
  },
});

export const cloudDnsProgram: Program = {
  name: 'cloud-dns',
  machine: cloudDnsMachine,
  saving: { version: 1, holdsData: false },
  init: (): CloudDns => ({ ill: new Set(), answers: 0 }),
};

function check({ io }: Ctx): void {
  const records = JSON.parse(io.readFile(HEALTH_CHECKS_FILE) ?? '[]') as readonly CloudRecord[];
  if (records.length > 0) io.setTimer('check', CHECK_US, { type: 'CHECK' });
  for (const { name, targets, healthCheck = '' } of records)
    for (const target of targets) {
      const [port = '', ...path] = healthCheck.split('/');
      const options = { tag: `${name}/${target}`, timeoutMs: 2_000 };
      if (path.length === 0) io.connect(`${target}:${port}`, options);
      else io.request(`${target}:${port}`, { method: 'GET', path: `/${path.join('/')}` }, options);
    }
}

function checked({ context: { me, io }, event }: Args): void {
  const tag = event['tag'] as string;
  const status = (event['body'] as { readonly status?: number } | undefined)?.status ?? 200;
  const isIll = event['ok'] !== true || status >= 400;
  if (isIll === me.ill.has(tag)) return;
  if (isIll) me.ill.add(tag);
  else me.ill.delete(tag);
  const [name = '', target = ''] = tag.split('/');
  io.log(`${name}: ${target} is ${isIll ? 'unhealthy' : 'healthy'}`);
}

function answerFrom(data: CloudData, { name, type }: DnsQuestion, me: CloudDns): DnsAnswer {
  const asked = name.replace(/\.$/, '').toLowerCase();
  if (asked !== data.dnsZone && !asked.endsWith(`.${data.dnsZone}`))
    return { code: 'REFUSED', authoritative: false, answers: [] };
  const domainOf = (record: CloudRecord) => record.name.split(' ')[1];
  const isThere = data.records.some((record) => domainOf(record) === asked);
  // A record of *.example.org answers for all names without records of their own.
  const owner = isThere ? asked : asked.replace(/^[^.]+/, '*');
  const owned = data.records.filter((record) => domainOf(record) === owner);
  const recordsOf = (wanted: DnsType): DnsRecord[] => {
    const all = owned
      .filter((record) => record.name.startsWith(`${wanted} `))
      .flatMap((record) => record.targets.map((target) => ({ record, target })));
    const healthy = all.filter(({ record, target }) => !isIll(me, record, target));
    // If none is healthy, the checks may be wrong.
    return rotated(healthy.length > 0 ? healthy : all, me.answers).map(({ record, target }) => ({
      name: asked,
      type: wanted,
      ttlSeconds: record.ttlSeconds,
      data: target,
    }));
  };
  const [alias] = type === 'CNAME' ? [] : recordsOf('CNAME');
  if (alias !== undefined)
    return {
      code: 'NOERROR',
      authoritative: true,
      answers: [alias, ...answerFrom(data, { name: alias.data, type }, me).answers],
    };
  return { code: owned.length > 0 ? 'NOERROR' : 'NXDOMAIN', authoritative: true, answers: recordsOf(type) };
}

function isIll({ ill }: CloudDns, { name, healthCheck }: CloudRecord, target: string): boolean {
  return healthCheck !== undefined && ill.has(`${name}/${target}`);
}

function rotated<Item>(items: readonly Item[], by: number): Item[] {
  const first = by % Math.max(1, items.length);
  return [...items.slice(first), ...items.slice(0, first)];
}
