/** Names what the file of `kind create cluster --config FILE` asks for, since the simulated cluster ignores it. */

import { objects, text } from '../../../../sim/lib/fields.ts';
import { isRecord, type JsonObject } from '../../../../sim/lib/is-record.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import { loadYamlDocuments } from '../../../../sim/lib/yaml/load.ts';
import { type CommandIo, notSimulated } from '../../context/command.ts';
import { nameList } from '../../text/name-list.ts';
import { ownWords } from '../../text/own-words.ts';
import { mainNodeOf, nodesOf } from '../minikube/invocation.ts';

const MAX_NAMED_NODES = 6;

export async function explainKindConfig(args: readonly string[], io: CommandIo): Promise<void> {
  const split = args.flatMap((arg) => arg.split(/(?<=^--config)=/));
  const file = split.findLast((_, index) => split[index - 1] === '--config');
  if (file === undefined) return;
  const words = ownWords(io.memory.language()).kind;
  const config = await readConfig(io, file);
  if (config === undefined) return io.stderr(`${words.unreadable(file)}\n`);
  const fields = fieldsOf(config);
  if (fields.length > 0) notSimulated(io, words.dropped(fields.join(', ')));
  const nodes = objects(config, 'nodes');
  const names = nodesOf(io).map(({ name }) => name);
  if (nodes.length > 0) io.stderr(`${words.nodes(nameList(names, io.memory.language(), MAX_NAMED_NODES))}\n`);
  const mappings = nodes.flatMap((node) => objects(node, 'extraPortMappings'));
  for (const { hostPort, containerPort } of mappings)
    if (typeof containerPort === 'number') {
      // Without a hostPort, kind chooses a random one.
      const from = typeof hostPort === 'number' && hostPort > 0 ? `localhost:${hostPort}` : 'localhost';
      io.stderr(`${words.otherAddress(from, `${mainNodeOf(io).name}:${containerPort}`)}\n`);
    }
  if (mappings.length > 0) io.stderr(`${words.otherWays}\n`);
}

async function readConfig(io: CommandIo, file: string): Promise<JsonObject | undefined> {
  const content = await io.fs.readFile(file === '-' ? '/dev/stdin' : resolvePath(io.cwd, file)).catch(() => '');
  const parsed = loadYamlDocuments(content);
  const config = typeof parsed === 'string' ? undefined : parsed.find(isRecord);
  return config !== undefined && text(config, 'kind') === 'Cluster' ? config : undefined;
}

/** Two levels deep: `name`, `networking.podSubnet`, `nodes[].extraMounts`. */
function fieldsOf({ apiVersion: _version, kind: _kind, ...config }: JsonObject): readonly string[] {
  return Object.entries(config).flatMap(([name, value]) => {
    const inner = isRecord(value)
      ? Object.keys(value).map((key) => `${name}.${key}`)
      : objects(config, name).flatMap((item) => Object.keys(item).map((key) => `${name}[].${key}`));
    return inner.length === 0 ? [name] : [...new Set(inner)];
  });
}
