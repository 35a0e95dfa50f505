/** `etcdctl watch`: prints events as they happen, until Ctrl-C. */
import type { EtcdEvent, WatchResponse } from '../../../../sim/k8s/api/protocols/etcd.ts';
import { valueText } from '../../../../sim/k8s/client/stored-json.ts';
import type { CommandIo } from '../../context/command.ts';
import { quote } from '../../text/bash-text.ts';
import { type EtcdClient, openClient } from './client.ts';
import { BAD_ARGS, EtcdctlError, INTERRUPTED_EXIT, INVALID_INPUT } from './errors.ts';
import { rangeOf, unsupported } from './key-values.ts';
import { type EtcdctlOptions, type FlagSpec, parseOptions } from './options.ts';
import { dense, fieldsHeader, fieldsKv, jsonHeader, jsonKv, simpleKv, toJson, words } from './print.ts';

export const WATCH_FLAGS: readonly FlagSpec[] = [
  { name: 'interactive', short: 'i', kind: 'switch', fallback: 'false', about: 'Interactive mode' },
  { name: 'prefix', kind: 'switch', fallback: 'false', about: 'Watch on a prefix if prefix is set' },
  {
    name: 'prev-kv',
    kind: 'switch',
    fallback: 'false',
    about: 'get the previous key-value pair before the event happens',
  },
  {
    name: 'progress-notify',
    kind: 'switch',
    fallback: 'false',
    about: 'get periodic watch progress notification from server',
  },
  { name: 'rev', kind: 'number', fallback: '0', about: 'Revision to start watching' },
];

/** Simulated time to type one line. */
const LINE_MS = 100;

export async function watch(client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<number> {
  if (options.is('interactive')) return await watchInteractively(client, options, io);
  await follow(client, options, io);
  if (io.signal.aborted) return 0;
  throw new EtcdctlError('watch is canceled by the server', INTERRUPTED_EXIT);
}

/** Reads `watch KEY …` and `progress` from standard input, until its end. */
async function watchInteractively(client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<number> {
  const over = new AbortController();
  for (const line of io.stdin.split('\n').slice(0, -1)) {
    const [word = '', ...rest] = words(line);
    if (word === 'progress') await client.must('WatchProgress', { method: 'WatchProgress' });
    else if (word === 'watch' && rest.length > 0) {
      const wanted = parseOptions(WATCH_FLAGS, rest, io);
      io.runConcurrently(async (own) => {
        const watching = { ...own, signal: over.signal };
        await follow(await openClient(watching, options, { timeoutMs: 0 }), wanted, watching);
      }).catch((error: unknown) => {
        if (error instanceof EtcdctlError) io.stderr(`Invalid command ${line} (${error.message})\n`);
      });
    } else if (word === 'watch') io.stderr(`Invalid command ${line} (command type or key is not provided)\n`);
    else if (word === '') io.stderr(`Invalid command: ${line} (watch and progress supported)\n`);
    else io.stderr(`Invalid command ${line} (only support watch)\n`);
    await io.gateway.sleep(LINE_MS, io.signal);
  }
  over.abort();
  throw new EtcdctlError('error reading watch request line: EOF', INVALID_INPUT);
}

/** Prints events until the server ends the watch. */
async function follow(client: EtcdClient, options: EtcdctlOptions, io: CommandIo): Promise<void> {
  const dash = options.args.indexOf('--');
  const given = dash < 0 ? options.args : options.args.slice(0, dash);
  const exec = dash < 0 ? [] : options.args.slice(dash + 1);
  const fromEnv = io.env.get('ETCDCTL_WATCH_KEY');
  const keys =
    given.length === 0 && fromEnv !== undefined
      ? [fromEnv, ...(io.env.has('ETCDCTL_WATCH_RANGE_END') ? [io.env.get('ETCDCTL_WATCH_RANGE_END') ?? ''] : [])]
      : given;
  if (keys.length === 0 || keys.length > 2) throw new EtcdctlError('bad number of arguments', BAD_ARGS);
  if (options.output === 'table' || options.output === 'protobuf') throw unsupported(options.output);
  io.follow();
  const stream = client.stream('Watch', {
    method: 'Watch',
    ...rangeOf(options, keys, 'watch'),
    startRevision: options.number('rev'),
    prevKv: options.is('prev-kv'),
    progressNotify: options.is('progress-notify'),
    requireLeader: true,
  });
  let reason = '';
  for (;;) {
    const { done, value } = await stream.next();
    if (done) {
      if (io.signal.aborted || (value === '' && reason === '')) return;
      const why = reason === '' ? value : reason;
      io.stderr(`watch was canceled (${why})\n`);
      return;
    }
    if (value.canceled) reason = value.cancelReason ?? '';
    if (value.created) continue;
    const text = watchText(value, options);
    if (text !== '') io.stdout(text);
    if (exec.length > 0) for (const event of value.events) await runFor(event, value, exec, io);
  }
}

function watchText(response: WatchResponse, options: EtcdctlOptions): string {
  const { header, events, compactRevision, canceled, created } = response;
  const isProgress = events.length === 0 && !canceled;
  switch (options.output) {
    case 'json':
      return `${toJson({ Header: jsonHeader(canceled ? { ...header, revision: 0 } : header), Events: events.map(jsonEvent), CompactRevision: compactRevision, Canceled: canceled, Created: created })}\n`;
    case 'fields':
      return `${fieldsHeader(header)}${events.map((event) => `"Type" : ${event.type}\n${event.prevKv === undefined ? '' : fieldsKv(event.prevKv, 'Prev')}${fieldsKv(event.kv)}`).join('')}`;
    default: {
      if (isProgress) return `progress notify: ${header.revision}\n`;
      const isHex = options.is('hex');
      return events
        .map(
          ({ type, kv, prevKv }) =>
            `${type}\n${prevKv === undefined ? '' : simpleKv(prevKv, { isHex })}${simpleKv(kv, { isHex })}`,
        )
        .join('');
    }
  }
}

function jsonEvent({ type, kv, prevKv }: EtcdEvent): Record<string, unknown> {
  return {
    ...dense({ type: type === 'DELETE' ? 1 : 0 }),
    kv: jsonKv(kv),
    ...(prevKv === undefined ? {} : { prev_kv: jsonKv(prevKv) }),
  };
}

/** `etcdctl watch KEY -- COMMAND`: passes the event in environment variables. */
async function runFor(
  event: EtcdEvent,
  { header }: WatchResponse,
  exec: readonly string[],
  io: CommandIo,
): Promise<void> {
  const { type, kv } = event;
  const env = [
    `ETCD_WATCH_REVISION=${header.revision}`,
    `ETCD_WATCH_EVENT_TYPE=${quote(`"${type}"`)}`,
    `ETCD_WATCH_KEY=${quote(`"${kv.key}"`)}`,
    `ETCD_WATCH_VALUE=${quote(`"${valueText(kv.value)}"`)}`,
  ];
  await io.runInPlace(`${env.join(' ')} ${exec.map(quote).join(' ')}`);
}
