/** `kind load docker-image`. @source sigs.k8s.io/kind pkg/cmd/kind/load/docker-image */

import { scanFlags } from '../../../../sim/lib/flags/scan.ts';
import { type CommandIo, fail, notSimulated } from '../../context/command.ts';
import { INTERRUPTED } from '../../terminals/ctrl-c.ts';
import { hasImage, importImage, provideImage } from '../load-image.ts';
import { isOn, nodesOf } from '../minikube/invocation.ts';

const USAGE = `Loads docker images from host into all or specified nodes by name

Usage:
  kind load docker-image <IMAGE> [IMAGE...] [flags]

Flags:
  -h, --help            help for docker-image
  -n, --name string     the cluster context name (default "kind")
      --nodes strings   comma separated list of nodes to load images into

Global Flags:
  -q, --quiet             silence all stderr output
  -v, --verbosity int32   info log verbosity, higher value produces more output
`;

/** There is one cluster, so `--name` has no effect. */
const FLAGS = new Map<string, 'none' | 'required'>([
  ...['-h', '--help', '-q', '--quiet'].map((flag) => [flag, 'none'] as const),
  ...['-n', '--name', '--nodes', '-v', '--verbosity'].map((flag) => [flag, 'required'] as const),
]);

export function loadDockerImage(args: readonly string[], io: CommandIo): Promise<number> | number {
  const spelled = (name: string, isShort: boolean) => `${isShort ? '-' : '--'}${name}`;
  const [images, nodes]: [string[], string[]] = [[], []];
  let log = (line: string) => io.stderr(`${line}\n`);
  for (const token of scanFlags('pflag', args, (name, isShort) => FLAGS.get(spelled(name, isShort)))) {
    if (token.kind === 'operand') images.push(token.value);
    else if (token.kind === 'error')
      return token.problem === 'no-value'
        ? fail(io, `ERROR: flag needs an argument: ${token.arg}`)
        : notSimulated(io, `kind load docker-image ${token.arg}`);
    else if (token.kind === 'terminator') continue;
    else if (token.name === 'nodes') nodes.push(...(token.value ?? '').split(',').filter(Boolean));
    else if (token.name.startsWith('q') && token.value !== 'false') log = () => {};
    else if (token.name.startsWith('h')) {
      io.stdout(USAGE);
      return 0;
    }
  }
  return load([...new Set(images)], nodes, io, log);
}

async function load(
  images: readonly string[],
  chosen: readonly string[],
  io: CommandIo,
  log: (line: string) => void,
): Promise<number> {
  const failWith = (message: string) => {
    log(`ERROR: ${message}`);
    return 1;
  };
  if (images.length === 0) return failWith('a list of image names is required');
  const all = nodesOf(io).map(({ name }) => name);
  const unknown = chosen.find((name) => !all.includes(name));
  if (unknown !== undefined) return failWith(`unknown node: "${unknown}"`);
  const nodes = chosen.length > 0 ? chosen : all.filter((name) => isOn(io, name));
  if (nodes.length === 0) return failWith('no nodes found for cluster "kind"');
  for (const image of images) {
    const id = provideImage(io, image);
    if (id === undefined) return failWith(`image: "${image}" not present locally`);
    let isEverywhere = true;
    for (const node of nodes) {
      if (!isOn(io, node)) return failWith(`failed to load image: container ${node} is not running`);
      if (await hasImage(io, node, image)) continue;
      isEverywhere = false;
      log(`Image: "${image}" with ID "${id}" not yet present on node "${node}", loading...`);
      const problem = await importImage(io, node, image);
      if (io.signal.aborted) return INTERRUPTED;
      if (problem !== undefined) return failWith(`failed to load image: ctr: ${problem}`);
    }
    if (isEverywhere) log(`Image: "${image}" with ID "${id}" found to be already present on all nodes.`);
  }
  return 0;
}
