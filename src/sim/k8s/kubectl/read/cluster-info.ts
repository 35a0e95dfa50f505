/** `kubectl version`, `cluster-info`, `api-resources`, `api-versions`. */

import { compareText, list, nameOf, namespaceOf, objects, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { alignTabs } from '../../../lib/tabwriter.ts';
import { KUBERNETES_VERSION, minorOf } from '../../../lib/versions/releases.ts';
import { apiVersionOf, groupVersionsOf, pathOf, type Resource } from '../discovery.ts';
import { KubectlError, usageError } from '../errors.ts';
import { outputPrinter } from '../output/printers.ts';
import { toYaml } from '../output/yaml.ts';
import { aggregatedAccept, type Session, withoutStatusBody } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { clusterInfoDumpCommand } from './cluster-dump.ts';

const newestClient = {
  major: '1',
  minor: String(minorOf(KUBERNETES_VERSION)),
  gitVersion: KUBERNETES_VERSION,
  gitCommit: '0000000000000000000000000000000000000000',
  gitTreeState: 'clean',
  buildDate: '2026-06-10T00:00:00Z',
  goVersion: 'go1.26.10',
  compiler: 'gc',
  platform: 'linux/amd64',
};
const kustomizeVersion = 'v5.8.1';

type ClientVersion = typeof newestClient;

export function clientVersionOf(gitVersion = newestClient.gitVersion): ClientVersion {
  return { ...newestClient, minor: gitVersion.split('.')[1] ?? '', gitVersion };
}

function* version(session: Session): Task<undefined> {
  const { flags } = session;
  const clientVersion = clientVersionOf(session.context.version);
  const output = flags.text('output');
  if (flags.args.length > 0) throw new KubectlError(`extra arguments: [${flags.args.join(' ')}]`);
  if (!['', 'yaml', 'json'].includes(output)) throw new KubectlError("--output must be 'yaml' or 'json'");
  let server: JsonObject | undefined;
  let failure: unknown;
  if (!flags.is('client')) {
    try {
      server = yield* session.object({ method: 'GET', path: '/version' });
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      failure = withoutStatusBody(error);
    }
  }
  const all = { clientVersion, kustomizeVersion, ...(server === undefined ? {} : { serverVersion: server }) };
  if (output === 'json') session.out(`${JSON.stringify(all, null, 2)}\n`);
  else if (output === 'yaml') session.out(`${toYaml(all)}\n`);
  else {
    session.out(`Client Version: ${clientVersion.gitVersion}\nKustomize Version: ${kustomizeVersion}\n`);
    if (server !== undefined) session.out(`Server Version: ${text(server, 'gitVersion')}\n`);
  }
  if (failure !== undefined) throw failure;
  skewWarning(session, clientVersion, server);
  return undefined;
}

function skewWarning(session: Session, clientVersion: ClientVersion, server: JsonObject | undefined): void {
  const minor = Number.parseInt(text(server, 'minor'), 10);
  if (Number.isNaN(minor) || Math.abs(minor - Number(clientVersion.minor)) <= 1) return;
  const warning = `version difference between client (1.${clientVersion.minor}) and server (1.${minor}) exceeds the supported minor version skew of +/-1`;
  if (session.flags.is('warnings-as-errors')) throw new KubectlError(warning);
  session.warn(warning);
}

const hint = "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n";

function* clusterInfo(session: Session): Task<undefined> {
  const { connection } = session;
  const namespace = session.flags.text('namespace') || 'kube-system';
  try {
    yield* session.discovery();
    const services = yield* session.mapping('services');
    const query = { labelSelector: 'kubernetes.io/cluster-service=true' };
    const found = yield* session.object({ method: 'GET', path: pathOf(services, namespace), query });
    session.out(`Kubernetes control plane is running at ${connection.server}\n`);
    for (const service of objects(found, 'items')) session.out(serviceLine(connection.server, service));
    session.out(hint);
  } catch (error) {
    if (error instanceof KubectlError) session.out(hint);
    throw error;
  }
  return undefined;
}

function serviceLine(server: string, service: JsonObject): string {
  const [port] = objects(service, 'spec', 'ports');
  const https = text(port, 'name') === 'https' || text(port, 'port') === '443';
  const portName = text(port, 'name');
  const name = https
    ? `https:${nameOf(service)}:${portName}`
    : portName === ''
      ? nameOf(service)
      : `${nameOf(service)}:${portName}`;
  const title = text(service, 'metadata', 'labels', 'kubernetes.io/name') || nameOf(service);
  return `${title} is running at ${server}/api/v1/namespaces/${namespaceOf(service)}/services/${name}/proxy\n`;
}

function* apiVersions(session: Session): Task<undefined> {
  if (session.flags.args.length > 0)
    throw usageError(session.command, `unexpected arguments: [${session.flags.args.join(' ')}]`);
  try {
    const groups = yield* session.request({ method: 'GET', path: '/apis', headers: { Accept: aggregatedAccept } });
    const core = yield* session.request({ method: 'GET', path: '/api' });
    const versions = [...groupVersionsOf(groups), ...list(core, 'versions').map(String)];
    session.out(`${[...new Set(versions)].sort(compareText).join('\n')}\n`);
  } catch (failure) {
    const error = withoutStatusBody(failure);
    if (!(error instanceof KubectlError)) throw error;
    throw new KubectlError(
      `couldn't get available api versions from server: ${error.message.replace('/apis"', '/api?timeout=32s"')}`,
    );
  }
  return undefined;
}

function* apiResources(session: Session): Task<undefined> {
  const { flags } = session;
  if (flags.args.length > 0) throw usageError(session.command, `unexpected arguments: [${flags.args.join(' ')}]`);
  const output = flags.text('output');
  const discovery = yield* session.discovery(!flags.is('cached'));
  const verbs = flags.list('verbs');
  const categories = flags.list('categories');
  const wanted = discovery.resources.filter((each, i, all) => {
    const preferred = all.findIndex((other) => other.group === each.group && other.name === each.name) === i;
    if (!preferred || each.verbs.length === 0) return false;
    if (flags.changed('api-group') && each.group !== flags.text('api-group')) return false;
    if (flags.changed('namespaced') && each.namespaced !== flags.is('namespaced')) return false;
    return (
      verbs.every((verb) => each.verbs.includes(verb)) &&
      categories.every((category) => each.categories.includes(category))
    );
  });
  const sorted = sortResources(wanted, flags.text('sort-by'));
  if (output === 'name') {
    session.out(sorted.map((each) => `${each.name}${each.group === '' ? '' : `.${each.group}`}\n`).join(''));
    return undefined;
  }
  if (output !== '' && output !== 'wide') {
    const printer = yield* outputPrinter(session, { typed: true });
    if (printer !== undefined)
      session.out(
        printer({ kind: 'APIResourceList', apiVersion: 'v1', groupVersion: '', resources: sorted.map(documentOf) }),
      );
    return undefined;
  }
  const wide = output === 'wide';
  const rows = sorted.map((each) => {
    const cells = [each.name, each.shortNames.join(','), apiVersionOf(each), String(each.namespaced), each.kind];
    return (wide ? [...cells, [...each.verbs].join(','), each.categories.join(',')] : cells).join('\t');
  });
  if (!flags.is('no-headers'))
    rows.unshift(`NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND${wide ? '\tVERBS\tCATEGORIES' : ''}`);
  session.out(`${alignTabs(rows.join('\n'))}\n`);
  return undefined;
}

function sortResources(resources: readonly Resource[], sortBy: string): readonly Resource[] {
  if (sortBy === 'name' || sortBy === 'kind') return [...resources].sort((a, b) => compareText(a[sortBy], b[sortBy]));
  if (sortBy !== '') throw new KubectlError(`--sort-by accepts only name or kind`);
  return [...resources].sort((a, b) => compareText(a.group, b.group) || compareText(a.name, b.name));
}

function documentOf(resource: Resource): JsonObject {
  const { categories, group, kind, name, namespaced, shortNames, singular, verbs, version: apiVersion } = resource;
  return {
    name,
    singularName: singular,
    namespaced,
    ...(group === '' ? {} : { group }),
    version: apiVersion,
    kind,
    verbs,
    ...(shortNames.length === 0 ? {} : { shortNames }),
    ...(categories.length === 0 ? {} : { categories }),
  };
}

export const apiResourcesCommand: Subcommand = {
  name: 'api-resources',
  short: 'Print the supported API resources on the server',
  usage: 'kubectl api-resources [flags] [options]',
  examples: [
    ['List the types with their short names and API versions', 'kubectl api-resources'],
    ['List the types that belong to no namespace', 'kubectl api-resources --namespaced=false -o name'],
    ['List the types of one API group with their verbs', 'kubectl api-resources --api-group=apps -o wide'],
  ],
  flags: [
    "api-group=''",
    'cached=false',
    'categories=[]',
    'namespaced=true',
    'no-headers=false',
    "o output=''",
    'show-managed-fields=false',
    "sort-by=''",
    'verbs=[]',
  ],
  flagHelp: {
    'api-group': 'Only resources in this API group.',
    namespaced: 'true: only namespaced resources; false: only the others.',
    verbs: 'Only resources that support these verbs.',
  },
  run: apiResources,
};

export const apiVersionsCommand: Subcommand = {
  name: 'api-versions',
  short: 'Print the supported API versions on the server, in the form of "group/version"',
  usage: 'kubectl api-versions [options]',
  examples: [['List each API group and version that this cluster serves', 'kubectl api-versions']],
  run: apiVersions,
};

export const clusterInfoCommand: Subcommand = {
  name: 'cluster-info',
  short: 'Display cluster information',
  usage: 'kubectl cluster-info [flags] [options]',
  examples: [["Show where the API server and the cluster's DNS are", 'kubectl cluster-info']],
  run: clusterInfo,
  subcommands: [clusterInfoDumpCommand],
};

export const versionCommand: Subcommand = {
  name: 'version',
  short: 'Print the client and server version information',
  usage: 'kubectl version [flags] [options]',
  examples: [
    ['Compare the versions of kubectl and the API server', 'kubectl version'],
    ['Show only that of kubectl, which needs no cluster', 'kubectl version --client'],
  ],
  flags: ['client=false', "o output=''"],
  flagHelp: { client: 'Only the version of the client; asks no server.' },
  run: version,
};
