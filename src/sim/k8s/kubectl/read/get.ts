/**
 * `kubectl get`: prints the server's tables, or objects in the requested format; once or as a watch.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/get/get.go
 */

import { list, nameOf, objects, text } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { ageOf } from '../../../lib/time/time.ts';
import { isFailure } from '../client.ts';
import { apiVersionOf, kindName, pathOf, type Resource } from '../discovery.ts';
import { KubectlError, RawExit, StatusError, throwAll, usageError } from '../errors.ts';
import { outputPrinter } from '../output/printers.ts';
import { isTable, type TableOptions, TablePrinter } from '../output/table.ts';
import { queryOf, type ResourceInfo, type ResourceQuery, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import { follow, type Task } from '../task.ts';
import { printRaw, rawTarget, rawText } from './raw.ts';
import { sortByPath } from './sort-by.ts';

function* get(session: Session): Task<number> {
  const { flags } = session;
  if (flags.text('raw') !== '') {
    if (flags.args.length > 0) throw new KubectlError('arguments may not be passed when --raw is specified');
    if (flags.text('output') !== '') throw new KubectlError('--raw and --output are mutually exclusive');
    return yield* raw(session);
  }
  if (flags.args.length === 0 && flags.list('filename').length === 0) {
    session.err(
      'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\n',
    );
    throw usageError(
      session.command,
      'Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).',
    );
  }
  const output = flags.text('output');
  if (flags.is('show-labels') && output !== '' && output !== 'wide') {
    throw new KubectlError(`--show-labels option cannot be used with ${output} printer`);
  }
  if (flags.list('label-columns').length > 0 && output.startsWith('custom-columns')) {
    throw new KubectlError(`--label-columns option cannot be used with ${output} printer`);
  }
  const watching = flags.is('watch') || flags.is('watch-only');
  if (watching) session.context.follow?.();
  if (flags.is('output-watch-events') && !watching) {
    throw new KubectlError('--output-watch-events option can only be used with --watch or --watch-only');
  }
  const asTables = output === 'wide' || (output === '' && flags.text('template') === '');
  if (watching) return yield* watch(session, asTables);
  const query = {
    ...queryOf(session, flags.args),
    bareTypes: true,
    latest: true,
    chunk: flags.number('chunk-size'),
    subresource: flags.text('subresource'),
  };
  return asTables ? yield* tables(session, query) : yield* generic(session, query);
}

function* raw(session: Session): Task<number> {
  const request = { ...rawTarget(session), method: 'GET' as const };
  if ('watch' in request.query) {
    const events = session.connection.watch({ ...request, headers: session.headers });
    yield* follow(events, (event) => {
      if (isFailure(event)) throw session.streamError(event, request);
      // The server reports only an expired version as an event.
      if (event.type === 'ERROR' && event.object['code'] !== 410) throw new StatusError(event.object);
      session.out(`{"type":"${event.type}","object":${rawText(event.object).trimEnd()}}\n`);
      return undefined;
    });
    return 0;
  }
  printRaw(session, yield* session.request(request));
  return 0;
}

const NO_CALICO_ADDRESSES =
  'not simulated: IP pools and blocks where Calico only enforces policies, as in the cluster lab. Pods get their addresses from .spec.podCIDR of their node.\n';

function isCalicoAddressing({ group, kind }: Resource): boolean {
  return group === 'crd.projectcalico.org' && ['IPPool', 'IPAMBlock'].includes(kind);
}

function* tables(session: Session, query: ResourceQuery): Task<number> {
  const { flags } = session;
  const sortBy = flags.text('sort-by');
  const { infos, errors, single } = yield* select(session, {
    ...query,
    fetch: flags.is('server-print') ? 'table' : 'object',
    ...(sortBy === '' ? {} : { query: { includeObject: 'Object' } }),
  });
  const failures = errors.filter(
    (error) => !(flags.is('ignore-not-found') && 'isNotFound' in error && error.isNotFound === true),
  );
  const kinds = new Set(infos.map((info) => `${info.resource.group}/${info.resource.kind}`));
  let written = '';
  let allNamespaced = !flags.is('all-namespaces');
  let last: Resource | undefined;
  let printer: TablePrinter | undefined;
  const flush = (): void => {
    const lines = printer?.flush() ?? '';
    if (lines !== '' && written !== '' && !flags.is('no-headers')) session.out('\n');
    session.out(lines);
    written += lines;
  };
  for (const info of infos) {
    allNamespaced = allNamespaced && info.resource.namespaced;
    if (printer === undefined || last !== info.resource) {
      flush();
      printer = new TablePrinter(tableOptions(session, info.resource, kinds.size > 1));
      last = info.resource;
    }
    const table = asTable(info, session.connection.now());
    printer.add(single ? table : sorted(session, table, sortBy, infos.length));
  }
  flush();
  if (written === '' && !flags.is('ignore-not-found') && failures.length === 0) {
    session.err(allNamespaced ? `No resources found in ${session.namespace} namespace.\n` : 'No resources found\n');
    if (infos.some(({ resource }) => isCalicoAddressing(resource))) session.err(NO_CALICO_ADDRESSES);
  }
  throwAll(failures);
  return 0;
}

export function tableOptions(session: Session, resource: Resource, withKind: boolean): TableOptions {
  const { flags } = session;
  return {
    wide: flags.text('output') === 'wide',
    noHeaders: flags.is('no-headers'),
    withNamespace: flags.is('all-namespaces') && resource.namespaced,
    kind: withKind || flags.is('show-kind') ? kindName(resource) : '',
    showLabels: flags.is('show-labels'),
    labelColumns: flags.list('label-columns'),
  };
}

/** For servers that do not support Tables, the client builds one with names and ages. */
function asTable(info: ResourceInfo, nowMs: number): JsonObject {
  if (isTable(info.object)) return info.object;
  const items = Array.isArray(info.object['items']) ? objects(info.object, 'items') : [info.object];
  return {
    kind: 'Table',
    columnDefinitions: [
      { name: 'Name', type: 'string', format: 'name' },
      { name: 'Age', type: 'string' },
    ],
    rows: items.map((item) => ({
      cells: [nameOf(item), ageOf(text(item, 'metadata', 'creationTimestamp'), nowMs)],
      object: item,
    })),
  };
}

/**
 * Sorts the rows of a table; if a row cannot be sorted, the table is empty. With several tables, the real kubectl looks for the field in the tables themselves
 * and fails.
 */
function sorted(session: Session, table: JsonObject, sortBy: string, tables: number): JsonObject {
  if (sortBy === '') return table;
  if (tables > 1) sortByPath(session, [table], sortBy, (each) => each);
  const rows = list(table, 'rows').filter(isRecord);
  if (rows.length < 2) return table;
  try {
    return { ...table, rows: sortByPath(session, rows, sortBy, (row) => row['object'], 'rows') };
  } catch (error) {
    if (!(error instanceof KubectlError) || error instanceof RawExit) throw error;
    return { ...table, rows: [] };
  }
}

function* generic(session: Session, query: ResourceQuery): Task<number> {
  const { flags } = session;
  const { infos, errors, single } = yield* select(session, query);
  const ignore = flags.is('ignore-not-found');
  const failures = errors.filter((error) => !(ignore && 'isNotFound' in error && error.isNotFound === true));
  if (single && failures.length > 0) throwAll(failures);
  if (infos.length === 0 && ignore) {
    throwAll(failures);
    return 0;
  }
  const printer = (yield* outputPrinter(session, { columns: true })) ?? (() => '');
  const [only] = infos;
  if (single && only !== undefined) session.out(printer(only.object, only.resource));
  else {
    const sortBy = flags.text('sort-by');
    const items = infos.map((info) => info.object);
    const ordered = sortBy === '' ? items : sortByPath(session, items, sortBy, (item) => item);
    session.out(printer({ apiVersion: 'v1', items: ordered, kind: 'List', metadata: { resourceVersion: '' } }));
  }
  throwAll(failures);
  return 0;
}

function* watch(session: Session, asTables: boolean): Task<number> {
  const { flags } = session;
  if (flags.text('sort-by') !== '') {
    session.err(
      flags.is('watch')
        ? 'warning: --watch requested, --sort-by will be ignored for watch events received\n'
        : 'warning: --watch-only requested, --sort-by will be ignored\n',
    );
  }
  const fetch = asTables ? 'table' : 'object';
  const query: ResourceQuery = {
    ...queryOf(session, flags.args),
    bareTypes: true,
    latest: true,
    singleType: true,
    fetch,
  };
  const { infos, errors, lists } = yield* select(session, query);
  const failures = errors.filter(
    (error) => !(flags.is('ignore-not-found') && 'isNotFound' in error && error.isNotFound === true),
  );
  throwAll(failures);
  const resource = lists[0]?.resource ?? infos[0]?.resource;
  if (resource === undefined) return 0;
  const printer = yield* outputPrinter(session, { columns: true });
  const table = new TablePrinter(tableOptions(session, resource, false));
  const events = flags.is('output-watch-events');
  const show = (object: JsonObject, type: string): void => {
    if (printer === undefined) {
      const info = { resource, namespace: '', name: '', object, source: '' };
      table.add(asTable(info, session.connection.now()), events ? type : undefined);
      session.out(table.flush(true));
    } else session.out(printer(events ? { type, object } : object, resource));
  };
  if (!flags.is('watch-only'))
    for (const info of infos)
      if (!isTable(info.object) || list(info.object, 'rows').length > 0) show(info.object, 'ADDED');
  if (lists.length === 0 && infos.length > 1) {
    throw new KubectlError(
      flags.list('filename').length === 1
        ? `watch is only supported on individual resources and resource collections - ${infos.length} resources were found`
        : 'you may only watch a single resource or type of resource at a time',
    );
  }
  const [single] = infos;
  yield* followChanges(session, query, resource, {
    namespace: lists[0]?.namespace ?? single?.namespace ?? '',
    name: lists.length === 0 ? (single?.name ?? '') : '',
    // The version of a single object may be older than the server's history.
    resourceVersion: lists.length === 0 ? '0' : text(lists[0]?.list, 'metadata', 'resourceVersion'),
    table: asTables,
    show,
  });
  return 0;
}

interface Following {
  readonly namespace: string;
  readonly name: string;
  readonly resourceVersion: string;
  readonly table: boolean;
  readonly show: (object: JsonObject, type: string) => void;
}

function* followChanges(session: Session, query: ResourceQuery, resource: Resource, what: Following): Task<void> {
  const selectors = [query.fieldSelector ?? '', what.name === '' ? '' : `metadata.name=${what.name}`].filter(
    (each) => each !== '',
  );
  const timeoutMs = session.requestTimeoutMs;
  const request = {
    method: 'GET' as const,
    path: pathOf(resource, what.namespace),
    headers: session.headers,
    query: {
      watch: 'true',
      resourceVersion: what.resourceVersion,
      ...(query.selector === undefined ? {} : { labelSelector: query.selector }),
      ...(selectors.length === 0 ? {} : { fieldSelector: selectors.join(',') }),
      ...(timeoutMs === undefined ? {} : { timeoutSeconds: String(Math.ceil(timeoutMs / 1000)) }),
    },
    ...(what.table ? { accept: 'table' as const } : {}),
  };
  // The watch of one object starts with its current state.
  let isShown = what.name !== '';
  yield* follow(session.connection.watch(request), (event) => {
    if (isFailure(event)) return 'end';
    if (event.type === 'BOOKMARK') return undefined;
    if (event.type === 'ERROR') throw new StatusError(event.object);
    if (isShown) {
      isShown = false;
      return undefined;
    }
    what.show(
      what.table ? event.object : { apiVersion: apiVersionOf(resource), kind: resource.kind, ...event.object },
      event.type,
    );
    return undefined;
  });
}

export const getCommand: Subcommand = {
  name: 'get',
  suggestedFor: ['list', 'ls'],
  short: 'Display one or many resources',
  usage:
    'kubectl get [(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file|custom-columns|custom-columns-file|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags] [options]',
  examples: [
    ['List the pods of all namespaces, with their addresses and nodes', 'kubectl get pods -A -o wide'],
    ['List two types by label', 'kubectl get deployments,pods -l app=web --show-labels'],
    ['Print a whole object', 'kubectl get deployment web -o yaml'],
    ['Print one field of each pod', "kubectl get pods -o jsonpath='{.items[*].status.podIP}'"],
    ['Choose the columns', "kubectl get pods -o custom-columns='POD:.metadata.name,IMAGE:.spec.containers[*].image'"],
    ['Put the oldest first', 'kubectl get pods --sort-by=.metadata.creationTimestamp'],
    ['List the pods on one node', 'kubectl get pods -A --field-selector=spec.nodeName=node-1'],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'A all-namespaces=false',
    'chunk-size=500',
    "field-selector=''",
    'ignore-not-found=false',
    'L label-columns=[]',
    'no-headers=false',
    'output-watch-events=false',
    "raw=''",
    "l selector=''",
    'server-print=true',
    'show-kind=false',
    'show-labels=false',
    "sort-by=''",
    "subresource=''",
    'w watch=false',
    'watch-only=false',
  ],
  flagHelp: {
    'label-columns': 'Labels to show as columns of their own (comma-separated, may be repeated).',
    'output-watch-events': 'Print the kind of each watch event.',
    'server-print': 'Let the server make the table.',
    'show-kind': 'Put the resource type before each name.',
    'show-labels': 'Show all labels in a last column.',
    'watch-only': 'Watch for changes, list nothing first.',
  },
  completes: 'resource',
  run: get,
};
