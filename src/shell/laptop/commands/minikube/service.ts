/**
 * `minikube service`: the URLs of node ports.
 * @source cmd/minikube/cmd/{service,service_list}.go, pkg/minikube/service/service.go
 */

import { type CommandIo, fail, notSimulated } from '../../context/command.ts';
import { boxedTable, exitDueTo, kubectl, mainNodeOf, type Subcommand } from './invocation.ts';

interface Service {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly spec: {
    readonly selector?: Readonly<Record<string, string>>;
    readonly ports?: readonly { readonly name?: string; readonly port: number; readonly nodePort?: number }[];
  };
}

const TITLES = ['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'];

/** @returns the exit status, after a message, if they cannot be read */
async function servicesIn(io: CommandIo, namespace: string | undefined): Promise<readonly Service[] | number> {
  const { stdout, stderr, exitCode } = await kubectl(
    io,
    'get',
    'services',
    '-ojson',
    namespace ? `-n=${namespace}` : '-A',
  );
  if (exitCode === 0) return (JSON.parse(stdout) as { items: Service[] }).items;
  return fail(io, `X Failed to get service URL: ${stderr.trimEnd()}`, 119);
}

function nodePortsOf(io: CommandIo, { spec }: Service, scheme = 'http') {
  return (spec.ports ?? [])
    .filter(({ nodePort }) => nodePort !== undefined)
    .map(({ name, port, nodePort }) => ({
      port: name ? `${name}/${port}` : String(port),
      url: `${scheme}://${mainNodeOf(io).ip}:${nodePort}`,
    }));
}

function rowOf(io: CommandIo, service: Service): string[] {
  const ports = nodePortsOf(io, service);
  const { namespace, name } = service.metadata;
  const column = (key: 'port' | 'url') => ports.map((each) => each[key]).join('\n');
  return [namespace, name, column('port') || 'No node port', column('url')];
}

async function hasRunningPod(io: CommandIo, { metadata, spec }: Service): Promise<boolean> {
  const selector = Object.entries(spec.selector ?? {}).map((label) => label.join('='));
  const running = '--field-selector=status.phase=Running';
  return (
    (await kubectl(io, 'get', 'pods', '-oname', `-n=${metadata.namespace}`, `--selector=${selector}`, running))
      .stdout !== ''
  );
}

export const serviceList: Subcommand = {
  flags: ['-n --namespace='],
  async run({ io, flags }) {
    const services = await servicesIn(io, flags.get('namespace'));
    if (typeof services === 'number') return services;
    io.stdout(
      boxedTable(
        TITLES,
        services.map((each) => rowOf(io, each)),
      ),
    );
    return 0;
  },
};

export const service: Subcommand = {
  flags: ['-n --namespace=', '--url', '--https'],
  takesOperands: true,
  async run({ io, words, flags, operands }) {
    if (operands.length === 0) return exitDueTo(io, 'MK_USAGE', 'You must specify service name(s) or --all');
    const namespace = flags.get('namespace') || 'default';
    const services = await servicesIn(io, namespace);
    if (typeof services === 'number') return services;
    const named = services.filter(({ metadata }) => operands.includes(metadata.name));
    if (named.length === 0)
      return exitDueTo(io, 'SVC_NOT_FOUND', `Service '${operands[0]}' was not found in '${namespace}' namespace.`);
    for (const each of named) {
      const { name } = each.metadata;
      const urls = nodePortsOf(io, each, flags.has('https') ? 'https' : 'http').map(({ url }) => url);
      if (urls.length === 0) {
        const forward = `kubectl port-forward -n ${namespace} service/${name} 8080:${each.spec.ports?.[0]?.port ?? 80} &`;
        return notSimulated(io, `minikube's tunnel to a Service without a node port\n${words.type(forward)}`);
      }
      io.stdout(flags.has('url') ? `${urls.join('\n')}\n` : boxedTable(TITLES, [rowOf(io, each)]));
      if (!(await hasRunningPod(io, each)))
        return exitDueTo(io, 'SVC_UNREACHABLE', `service not available: no running pod for service ${name} found`);
      if (!flags.has('url')) for (const url of urls) io.stdout(`* ${words.noBrowser(url)}\n`);
    }
    return 0;
  },
};
