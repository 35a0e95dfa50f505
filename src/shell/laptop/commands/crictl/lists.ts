/** `crictl ps`, `pods`, `images`, `stats`. */

import type { CriContainer, CriImage, Sandbox } from '../../../../sim/k8s/api/protocols/cri.ts';
import { toYaml } from '../../../../sim/k8s/kubectl/output/yaml.ts';
import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import { formatDate } from '../../../../sim/lib/time/strftime.ts';
import type { CommandIo } from '../../context/command.ts';
import { ago, allContainers, CrictlError, callRuntime, short, tableText } from './client.ts';
import { chosenContainers, chosenImages, chosenPods, labelFilter, POD_NAMESPACE, stateWord } from './filters.ts';

interface Listing<Item> {
  /** The field of the CRI's response that holds the items. */
  readonly field: string;
  readonly json: (item: Item) => object;
  readonly heading: readonly string[];
  readonly rows: (item: Item, cut: (id: string) => string) => (readonly string[])[];
  /** Lines of `--verbose`. */
  readonly details?: (item: Item) => readonly string[];
}

function print<Item extends { readonly id: string }>(
  items: readonly Item[],
  { field, json, heading, rows, details }: Listing<Item>,
  flags: GivenFlags,
  io: CommandIo,
): number {
  const format = flags.get('--output') ?? 'table';
  const cut = (id: string) => (flags.has('--no-trunc') ? id : short(id));
  if (format === 'json') io.stdout(`${JSON.stringify({ [field]: items.map(json) }, undefined, 2)}\n`);
  else if (format === 'yaml') io.stdout(`${toYaml({ [field]: items.map(json) })}\n`);
  else if (format !== 'table') throw new CrictlError(`unsupported output format "${format}"`);
  else if (flags.has('--quiet')) io.stdout(items.map(({ id }) => `${id}\n`).join(''));
  else if (details && flags.has('--verbose'))
    io.stdout(items.map((item) => `${details(item).join('\n')}\n\n`).join(''));
  else io.stdout(tableText([heading, ...items.flatMap((item) => rows(item, cut))]));
  return 0;
}

function labelLines({ config }: CriContainer | Sandbox): string[] {
  const lines = (map: Readonly<Record<string, string>>) =>
    Object.keys(map)
      .sort()
      .map((key) => `\t${key} -> ${map[key]}`);
  return ['Labels:', ...lines(config.labels), 'Annotations:', ...lines(config.annotations)];
}

export async function listContainers(flags: GivenFlags, io: CommandIo): Promise<number> {
  const found = await chosenContainers(flags, io);
  const resolves = flags.has('--resolve-image-path');
  const { images } = resolves ? await callRuntime(io, 'ListImages', { method: 'ListImages' }) : { images: [] };
  const listing: Listing<CriContainer> = {
    field: 'containers',
    json: ({ id, sandboxId, config, state, createdAtMs }) => ({
      id,
      podSandboxId: sandboxId,
      metadata: { name: config.name, attempt: config.attempt },
      image: { image: config.imageRef },
      state,
      createdAt: String(createdAtMs * 1e6),
      labels: config.labels,
      annotations: config.annotations,
    }),
    heading: ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE'],
    rows(container, cut) {
      const { imageRef, name, attempt, labels } = container.config;
      const image = images.find(({ id }) => id === imageRef)?.repoTags[0] ?? cut(imageRef);
      const pod = [
        cut(container.sandboxId),
        labels['io.kubernetes.pod.name'] ?? 'unknown',
        labels[POD_NAMESPACE] ?? 'unknown',
      ];
      return [
        [cut(container.id), image, ago(io, container.createdAtMs), stateWord(container), name, String(attempt), ...pod],
      ];
    },
    details: (container) => [
      `ID: ${container.id}`,
      `PodID: ${container.sandboxId}`,
      `Namespace: ${container.config.labels[POD_NAMESPACE] ?? 'unknown'}`,
      `Name: ${container.config.name}`,
      `Attempt: ${container.config.attempt}`,
      `State: ${stateWord(container)}`,
      `Image: ${container.config.imageRef}`,
      `Created: ${ago(io, container.createdAtMs)}`,
      ...labelLines(container),
    ],
  };
  return print(found, listing, flags, io);
}

export async function listPods(flags: GivenFlags, io: CommandIo): Promise<number> {
  const runtime = ({ config }: Sandbox) => config.runtimeHandler || '(default)';
  const listing: Listing<Sandbox> = {
    field: 'items',
    json: ({ id, config, state, createdAtMs }) => ({
      id,
      metadata: { name: config.name, uid: config.uid, namespace: config.namespace, attempt: config.attempt },
      state,
      createdAt: String(createdAtMs * 1e6),
      labels: config.labels,
      annotations: config.annotations,
      runtimeHandler: config.runtimeHandler ?? '',
    }),
    heading: ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'],
    rows(pod, cut) {
      const { name, namespace, attempt } = pod.config;
      return [[cut(pod.id), ago(io, pod.createdAtMs), stateWord(pod), name, namespace, String(attempt), runtime(pod)]];
    },
    details: (pod) => [
      `ID: ${pod.id}`,
      `Name: ${pod.config.name}`,
      `UID: ${pod.config.uid}`,
      `Namespace: ${pod.config.namespace}`,
      ...(pod.config.attempt === 0 ? [] : [`Attempt: ${pod.config.attempt}`]),
      `Status: ${stateWord(pod)}`,
      `Created: ${formatDate(pod.createdAtMs, '%Y-%m-%d %H:%M:%S.%3N +0000 UTC')}`,
      ...labelLines(pod),
      `Runtime: ${runtime(pod)}`,
    ],
  };
  return print(await chosenPods(flags, io), listing, flags, io);
}

export async function listImages(flags: GivenFlags, io: CommandIo): Promise<number> {
  const row = (name: string, tag: string, digest: string, id: string, size: string, pinned: string) => [
    name,
    tag,
    ...(flags.has('--digests') ? [digest] : []),
    id,
    size,
    ...(flags.has('--pinned') ? [pinned] : []),
  ];
  const listing: Listing<CriImage> = {
    field: 'images',
    json: imageJson,
    heading: row('IMAGE', 'TAG', 'DIGEST', 'IMAGE ID', 'SIZE', 'PINNED'),
    rows: ({ id, repoTags, repoDigests, sizeBytes, pinned }, cut) => {
      const [name = '<none>', digest = '<none>'] = repoDigests[0]?.split('@') ?? [];
      return (repoTags.length === 0 ? [`${name}:<none>`] : repoTags).map((tag) => {
        const colon = tag.lastIndexOf(':');
        return row(
          tag.slice(0, colon),
          tag.slice(colon + 1),
          cut(digest),
          cut(id),
          sizeText(sizeBytes),
          String(pinned),
        );
      });
    },
    details: ({ id, repoTags, repoDigests, sizeBytes, pinned }) => [
      `ID: ${id}`,
      ...repoTags.map((tag) => `RepoTags: ${tag}`),
      ...repoDigests.map((digest) => `RepoDigests: ${digest}`),
      `Size: ${sizeBytes}`,
      ...(pinned ? ['Pinned: true'] : []),
    ],
  };
  return print(await chosenImages(flags, io), listing, flags, io);
}

export function imageJson({ id, pinned, repoDigests, repoTags, sizeBytes }: CriImage): object {
  return { id, pinned, repoDigests, repoTags, size: String(sizeBytes) };
}

/** Formats a size with three significant digits, as docker/go-units does. */
export function sizeText(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB'];
  let value = bytes;
  let unit = 0;
  for (; value >= 1_000 && unit < units.length - 1; unit++) value /= 1_000;
  return `${Number(value.toPrecision(3))}${units[unit]}`;
}

export async function stats(flags: GivenFlags, io: CommandIo): Promise<number> {
  if (flags.has('--watch')) io.follow();
  do await printStats(flags, io);
  while (flags.has('--watch') && !io.signal.aborted);
  return 0;
}

/** Reads the counters twice, because CPU usage is a rate. A container that has exited has none. */
async function printStats(flags: GivenFlags, io: CommandIo): Promise<void> {
  const wanted = flags.get('--id') ?? flags.operands[0] ?? '';
  const hasLabels = labelFilter(flags);
  const sampleMs = Math.max(1, Number(flags.get('--seconds') ?? 1)) * 1_000;
  const { stats: before } = await callRuntime(io, 'ListContainerStats', { method: 'ListContainerStats' });
  await io.gateway.sleep(sampleMs, io.signal);
  if (io.signal.aborted) return;
  const { stats: now } = await callRuntime(io, 'ListContainerStats', { method: 'ListContainerStats' });
  const containers = await allContainers(io);
  const measured = now.filter(({ id }) => before.some((earlier) => earlier.id === id));
  const others = flags.has('--all') ? containers.filter(({ id }) => !measured.some((one) => one.id === id)) : [];
  const inPod = containers.filter(({ sandboxId }) => sandboxId.startsWith(flags.get('--pod') ?? ''));
  const shown = [
    ...measured,
    ...others.map(({ id, config }) => ({ id, labels: config.labels, cpuSeconds: 0, memoryBytes: 0 })),
  ].filter(
    ({ id, labels }) => id.startsWith(wanted) && hasLabels(labels) && inPod.some((container) => container.id === id),
  );
  const nameIn = (labels: Readonly<Record<string, string>>) => labels['io.kubernetes.container.name'] ?? '';
  const listing: Listing<(typeof shown)[number]> = {
    field: 'stats',
    json: ({ id, labels, cpuSeconds, memoryBytes }) => ({
      attributes: { id, metadata: { name: nameIn(labels) }, labels },
      cpu: { usageCoreNanoSeconds: { value: String(Math.round(cpuSeconds * 1e9)) } },
      memory: { workingSetBytes: { value: String(Math.round(memoryBytes)) } },
    }),
    heading: ['CONTAINER', 'NAME', 'CPU %', 'MEM', 'DISK', 'INODES', 'SWAP'],
    rows({ id, labels, cpuSeconds, memoryBytes }) {
      const usedSeconds = cpuSeconds - (before.find((earlier) => earlier.id === id)?.cpuSeconds ?? 0);
      return [
        [
          short(id),
          nameIn(labels),
          ((usedSeconds * 100_000) / sampleMs).toFixed(2),
          sizeText(memoryBytes),
          '0B',
          '0',
          '0B',
        ],
      ];
    },
  };
  print(shown, listing, flags, io);
}
