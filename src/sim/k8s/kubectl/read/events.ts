/**
 * `kubectl events`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/events
 */

import { at, objects, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { alignTabs, terminalSafe } from '../../../lib/tabwriter.ts';
import { isFailure } from '../client.ts';
import { DescribeWriter, timeMs } from '../describe/writer.ts';
import { apiVersionOf, pathOf } from '../discovery.ts';
import { KubectlError, StatusError } from '../errors.ts';
import { outputPrinter } from '../output/printers.ts';
import type { Session } from '../session.ts';
import { PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import { follow, type Task } from '../task.ts';

export function* events(session: Session): Task<undefined> {
  const { flags } = session;
  const types = flags.list('types');
  for (const type of types)
    if (!['normal', 'warning'].includes(type.toLowerCase()))
      throw new KubectlError('valid --types are Normal or Warning');
  const namespace = flags.is('all-namespaces') ? '' : session.namespace;
  const selector = yield* selectorFor(session);
  const resource = yield* session.mapping('events');
  const query = { limit: '500', ...(selector === '' ? {} : { fieldSelector: selector }) };
  const list = yield* session.object({ method: 'GET', path: pathOf(resource, namespace), query });
  const wanted = (event: JsonObject): boolean =>
    types.length === 0 || types.some((type) => type.toLowerCase() === text(event, 'type').toLowerCase());
  const found = objects(list, 'items')
    .filter(wanted)
    .sort((a, b) => seenMs(a) - seenMs(b));
  const printer = yield* outputPrinter(session);
  if (printer !== undefined) {
    const items = found.map((event) => ({ apiVersion: 'v1', kind: 'Event', ...event }));
    session.out(
      printer({
        apiVersion: 'v1',
        items,
        kind: 'EventList',
        metadata: { resourceVersion: text(list, 'metadata', 'resourceVersion') },
      }),
    );
    return undefined;
  }
  const watching = flags.is('watch');
  if (watching) session.context.follow?.();
  if (found.length === 0 && !watching) {
    session.err(
      flags.is('all-namespaces') ? 'No events found.\n' : `No events found in ${session.namespace} namespace.\n`,
    );
    return undefined;
  }
  const w = new DescribeWriter(session.connection.now());
  const header = flags.is('no-headers')
    ? []
    : [`${flags.is('all-namespaces') ? 'NAMESPACE\t' : ''}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE`];
  session.out(`${alignTabs([...header, ...found.map((event) => line(session, w, event))].join('\n'))}\n`);
  if (!watching) return undefined;
  const request = {
    method: 'GET' as const,
    path: pathOf(resource, namespace),
    headers: session.headers,
    query: {
      watch: 'true',
      resourceVersion: text(list, 'metadata', 'resourceVersion'),
      ...(selector === '' ? {} : { fieldSelector: selector }),
    },
  };
  yield* follow(session.connection.watch(request), (event) => {
    if (isFailure(event)) return 'end';
    if (event.type === 'ERROR') throw new StatusError(event.object);
    if ((event.type === 'ADDED' || event.type === 'MODIFIED') && wanted(event.object))
      session.out(`${alignTabs(line(session, new DescribeWriter(session.connection.now()), event.object))}\n`);
    return undefined;
  });
  return undefined;
}

function* selectorFor(session: Session): Task<string> {
  const target = session.flags.text('for');
  if (target === '') return '';
  const [type = '', name, more] = target.split('/');
  if (name === undefined || name === '' || more !== undefined)
    throw new KubectlError('--for must be in resource/name form');
  const resource = yield* session.mapping(type);
  return `involvedObject.kind=${resource.kind},involvedObject.name=${name},involvedObject.apiVersion=${apiVersionOf(resource)}`;
}

function seenMs(event: JsonObject): number {
  return (
    timeMs(text(event, 'series', 'lastObservedTime')) ??
    timeMs(at(event, 'lastTimestamp')) ??
    timeMs(at(event, 'eventTime')) ??
    timeMs(at(event, 'firstTimestamp')) ??
    0
  );
}

function line(session: Session, w: DescribeWriter, event: JsonObject): string {
  const object = `${text(event, 'involvedObject', 'kind')}/${text(event, 'involvedObject', 'name')}`;
  const cells = [
    w.eventInterval(event),
    text(event, 'type'),
    text(event, 'reason'),
    object,
    text(event, 'message').trim(),
  ];
  if (session.flags.is('all-namespaces')) cells.unshift(text(event, 'metadata', 'namespace'));
  return cells.map((cell) => terminalSafe(cell)).join('\t');
}

export const eventsCommand: Subcommand = {
  name: 'events',
  short: 'List events',
  usage:
    'kubectl events [(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file] [--for TYPE/NAME] [--watch] [--types=Normal,Warning] [options]',
  examples: [
    ['Show what has happened to one object', 'kubectl events --for=pod/menu'],
    ['Show the warnings of all namespaces', 'kubectl events -A --types=Warning'],
  ],
  flags: [
    ...PRINT_FLAGS,
    'A all-namespaces=false',
    'chunk-size=500',
    "for=''",
    'no-headers=false',
    'types=[]',
    'w watch=false',
  ],
  flagHelp: { types: 'Only events of these types.' },
  run: events,
};
