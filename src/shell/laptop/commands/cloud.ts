/** `cloud`: the command line of the cloud's API, on the laptop. */

import { CLOUD_TOKEN_FILE } from '../../../sim/cluster/bootstrap/cloud.ts';
import type { CloudCollection, CloudObjects } from '../../../sim/k8s/api/protocols/cloud.ts';
import { quoteRegex } from '../../../sim/lib/regex/quote.ts';
import { steadyRegex } from '../../../sim/lib/regex/steady-regex.ts';
import { columns } from '../../../sim/lib/text-columns.ts';
import { parseUrl } from '../../../sim/sh/tools/network/http-messages.ts';
import { type CommandIo, fail, type ShellCommand } from '../context/command.ts';
import { fetchUrl } from './shared/http-fetch.ts';

const USAGE = `Usage: cloud COLLECTION COMMAND [ARGUMENTS] [-o json]

  cloud machines list|create GROUP|stop NAME|start NAME|delete NAME
  cloud groups list
  cloud load-balancers list|delete NAME
  cloud disks list|create NAME|attach NAME MACHINE|detach NAME|delete NAME
  cloud dns list|set TYPE NAME VALUE…|delete TYPE NAME
  cloud dns check TYPE NAME PORT[/PATH]|uncheck TYPE NAME
  cloud routes list|delete NAME
  cloud quotas list|set NAME LIMIT
  cloud tokens list|create NAME|delete NAME

Several records of one name and type have an ID each: add --id ID. With a
health check, the name server leaves out addresses that do not answer.
It finds its token in ${CLOUD_TOKEN_FILE}.
`;

type Row = readonly string[];

/** The columns of `list`: their titles, then what they show of an object. */
const tables: { readonly [Name in CloudCollection]: readonly [titles: Row, row: (object: CloudObjects[Name]) => Row] } =
  {
    machines: [
      ['NAME', 'STATE', 'TYPE', 'GROUP', 'ADDRESS', 'ZONE', 'ID'],
      ({ name, state, type, group, ip, zone, id }) => [name, state, type, group || '-', ip, zone, id],
    ],
    groups: [
      ['NAME', 'MINIMUM', 'MAXIMUM', 'TYPE'],
      ({ name, minimum, maximum, type }) => [name, String(minimum), String(maximum), type],
    ],
    'load-balancers': [
      ['NAME', 'ADDRESS', 'PORTS', 'MACHINES'],
      ({ name, ip, ports, machines }) => [
        name,
        ip,
        ports.map(({ port, nodePort, protocol }) => `${port}:${nodePort}/${protocol}`).join(',') || '-',
        machines.join(',') || '-',
      ],
    ],
    disks: [
      ['NAME', 'SIZE', 'ZONE', 'MACHINE'],
      ({ name, gigabytes, zone, machine }) => [name, `${gigabytes} GB`, zone, machine || '-'],
    ],
    routes: [['NAME', 'DESTINATION', 'MACHINE'], ({ name, cidr, machine }) => [name, cidr, machine]],
    records: [
      ['TYPE', 'NAME', 'ID', 'TTL', 'VALUE', 'HEALTH CHECK'],
      ({ name, ttlSeconds, targets, healthCheck = '' }) => {
        const [type = '', domain = '', id = ''] = name.split(' ');
        return [type, domain, id, String(ttlSeconds), targets.join(' '), healthCheck];
      },
    ],
    quotas: [['NAME', 'LIMIT'], ({ name, limit }) => [name, String(limit)]],
    tokens: [['NAME'], ({ name }) => [name]],
  };

interface CloudCommand {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  readonly name?: string;
  readonly body?: object;
}

/** Columns that are shown only if they are not empty. */
const OPTIONAL_COLUMNS = ['ID', 'HEALTH CHECK'];

/** @returns the request that a command means; undefined if there is no such command */
function requestOf(collection: CloudCollection, verb: string, words: Row, id: string): CloudCommand | undefined {
  const [name = '', second = '', ...rest] = words;
  if (verb === 'list' && words.length === 0) return { method: 'GET' };
  if (collection === 'records') {
    const record = [name.toUpperCase(), second.toLowerCase(), ...(id === '' ? [] : [id])].join(' ');
    const [check = ''] = rest;
    if (verb === 'check' && /^\d+(\/\S*)?$/.test(check))
      return { method: 'PUT', name: record, body: { healthCheck: check } };
    if (verb === 'uncheck' && second !== '') return { method: 'PUT', name: record, body: { healthCheck: '' } };
    if (verb === 'set' && rest.length > 0) return { method: 'PUT', name: record, body: { targets: rest } };
    return verb === 'delete' && second !== '' ? { method: 'DELETE', name: record } : undefined;
  }
  if (collection === 'quotas')
    return verb === 'set' && /^\d+$/.test(second)
      ? { method: 'PUT', name, body: { limit: Number(second) } }
      : undefined;
  if (collection === 'disks' && verb === 'attach' && words.length === 2)
    return { method: 'PUT', name, body: { machine: second } };
  if (words.length !== 1) return undefined;
  if (collection === 'disks' && verb === 'create') return { method: 'PUT', name, body: {} };
  if (collection === 'disks' && verb === 'detach') return { method: 'PUT', name, body: { machine: '' } };
  if (collection === 'groups') return undefined;
  if (verb === 'delete') return { method: 'DELETE', name };
  if (collection === 'tokens' && verb === 'create') return { method: 'PUT', name };
  if (collection === 'machines' && verb === 'create') return { method: 'POST', body: { group: name } };
  if (collection !== 'machines' || (verb !== 'start' && verb !== 'stop')) return undefined;
  return { method: 'PUT', name, body: { state: verb === 'start' ? 'running' : 'stopped' } };
}

export const cloud: ShellCommand = {
  name: 'cloud',
  on: 'laptop',
  async run(args, io) {
    const at = args.findIndex((word) => word === '-o' || word === '--output');
    const isJson = args.includes('-ojson') || args.includes('--output=json') || (at >= 0 && args[at + 1] === 'json');
    const idAt = args.indexOf('--id');
    const id = args.find((word) => word.startsWith('--id='))?.slice(5) ?? (idAt < 0 ? '' : (args[idAt + 1] ?? ''));
    const isValue = (i: number) => (at >= 0 && i === at + 1) || (idAt >= 0 && i === idAt + 1);
    const words = args.filter((word, i) => !word.startsWith('-') && !isValue(i));
    const [area = '', verb = 'list', ...rest] = words;
    if (area === '' || area === 'help' || args.some((word) => word === '-h' || word === '--help')) {
      io.stdout(USAGE);
      return 0;
    }
    const collection = collectionCalled(area);
    const wanted = collection === undefined ? undefined : requestOf(collection, verb, rest, id);
    if (collection === undefined || wanted === undefined)
      return fail(io, `cloud: there is no command "${words.join(' ')}"\n${USAGE.trimEnd()}`, 2);
    const answer = await askCloud(io, collection, wanted);
    if (typeof answer === 'string') return fail(io, `cloud: ${answer}`);
    if (wanted.method === 'DELETE') io.stdout(`deleted ${wanted.name}\n`);
    else io.stdout(isJson ? `${JSON.stringify(answer.body, null, 2)}\n` : tableOf(collection, answer.body));
    return 0;
  },
  complete(words) {
    const word = words.at(-1) ?? '';
    const areas = Object.keys(tables).map((name) => (name === 'records' ? 'dns' : name));
    const verbs =
      steadyRegex(`cloud ${quoteRegex(words[1] ?? '')} (\\S+)`)
        .exec(USAGE)?.[1]
        ?.split('|') ?? [];
    return (words.length <= 2 ? areas : words.length === 3 ? ['list', ...verbs] : []).filter(
      (each, i, all) => each.startsWith(word) && all.indexOf(each) === i,
    );
  },
};

function collectionCalled(area: string): CloudCollection | undefined {
  const name = area === 'dns' ? 'records' : area;
  return name !== area || name !== 'records'
    ? (Object.keys(tables) as CloudCollection[]).find((each) => each === name)
    : undefined;
}

function tableOf<Name extends CloudCollection>(collection: Name, body: unknown): string {
  const [titles, row] = tables[collection];
  const objects = (Array.isArray(body) ? body : [body]) as CloudObjects[Name][];
  const rows = objects.map(row);
  const isShown = (column: number) =>
    !OPTIONAL_COLUMNS.includes(titles[column] ?? '') || rows.some((each) => each[column] !== '');
  return `${columns([titles, ...rows].map((each) => each.filter((_, column) => isShown(column))))}`;
}

/** @returns the answer, or why there is none */
async function askCloud(
  io: CommandIo,
  collection: CloudCollection,
  { method, name, body }: CloudCommand,
): Promise<{ readonly body: unknown } | string> {
  const text = `http://cloud/v1/${collection}${name === undefined ? '' : `/${encodeURIComponent(name)}`}`;
  const url = parseUrl(text);
  if (url === undefined) return `invalid name ${name}`;
  const token = (await io.fs.exists(CLOUD_TOKEN_FILE)) ? (await io.fs.readFile(CLOUD_TOKEN_FILE)).trim() : '';
  const result = await fetchUrl(io, url, {
    method,
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: body === undefined ? undefined : JSON.stringify(body),
    timeoutMs: 30_000,
    connectTimeoutMs: 10_000,
  });
  if (!result.ok)
    return result.failure === 'resolve' ? 'this cluster has no cloud' : `cannot reach the API: ${result.error}`;
  const answer: unknown = result.answer.body === '' ? {} : JSON.parse(result.answer.body);
  if (result.answer.status < 400) return { body: answer };
  return (
    (answer as { readonly error?: { readonly message?: string } }).error?.message ?? `status ${result.answer.status}`
  );
}
