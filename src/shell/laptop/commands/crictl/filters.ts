/** The containers, pods and images that crictl's flags select, newest first. */

import type { CriContainer, CriImage, Sandbox } from '../../../../sim/k8s/api/protocols/cri.ts';
import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import { matchesGoRegex } from '../../../../sim/lib/regex/go-regex.ts';
import type { CommandIo } from '../../context/command.ts';
import { allContainers, allPods, CrictlError, callRuntime, imageNamed } from './client.ts';

export const POD_NAMESPACE = 'io.kubernetes.pod.namespace';

export function stateWord({ state }: CriContainer | Sandbox): string {
  return {
    CONTAINER_CREATED: 'Created',
    CONTAINER_RUNNING: 'Running',
    CONTAINER_EXITED: 'Exited',
    CONTAINER_UNKNOWN: 'Unknown',
    SANDBOX_READY: 'Ready',
    SANDBOX_NOTREADY: 'NotReady',
  }[state];
}

export async function chosenContainers(flags: GivenFlags, io: CommandIo): Promise<readonly CriContainer[]> {
  const given = flags.get('--state')?.toLowerCase();
  if (given !== undefined && !['created', 'running', 'exited', 'unknown'].includes(given))
    throw new CrictlError('--state should be one of created, running, exited or unknown');
  // With a count, crictl drops the filter by state.
  const state = countOf(flags) !== undefined ? undefined : (given ?? (flags.has('--all') ? undefined : 'running'));
  const name = flags.get('--image');
  const image = name === undefined ? undefined : await imageNamed(name, io);
  const hasLabels = labelFilter(flags);
  const found = (await allContainers(io)).filter((container) => {
    const { id, sandboxId, config } = container;
    return (
      (state === undefined || stateWord(container).toLowerCase() === state) &&
      (name === undefined || image?.id === config.imageRef) &&
      id.startsWith(flags.get('--id') ?? '') &&
      sandboxId.startsWith(flags.get('--pod') ?? '') &&
      hasLabels(config.labels) &&
      hasNames(flags, config.name, config.labels[POD_NAMESPACE] ?? '')
    );
  });
  return found.slice(0, countOf(flags));
}

export async function chosenPods(flags: GivenFlags, io: CommandIo): Promise<readonly Sandbox[]> {
  const state = flags.get('--state')?.toLowerCase();
  if (state !== undefined && state !== 'ready' && state !== 'notready')
    throw new CrictlError('--state should be ready or notready');
  const hasLabels = labelFilter(flags);
  const found = (await allPods(io)).filter(
    (pod) =>
      (state === undefined || stateWord(pod).toLowerCase() === state) &&
      pod.id.startsWith(flags.get('--id') ?? '') &&
      hasLabels(pod.config.labels) &&
      hasNames(flags, pod.config.name, pod.config.namespace),
  );
  return found.slice(0, countOf(flags));
}

function countOf(flags: GivenFlags): number | undefined {
  const last = Number(flags.get('--last'));
  return last > 0 ? last : flags.has('--latest') ? 1 : undefined;
}

function hasNames(flags: GivenFlags, name: string, namespace: string): boolean {
  const matches = (pattern: string | undefined, text: string) => pattern === undefined || matchesGoRegex(pattern, text);
  return matches(flags.get('--name'), name) && matches(flags.get('--namespace'), namespace);
}

export function labelFilter(flags: GivenFlags): (labels: Readonly<Record<string, string>>) => boolean {
  const texts = flags.all('--label').flatMap((list) => list.split(','));
  const wrong = texts.find((text) => text.split('=').length !== 2);
  if (wrong !== undefined) throw new CrictlError(`incorrectly specified label: ${wrong}`);
  const wanted = texts.map((text) => text.split('='));
  return (labels) => wanted.every(([key = '', value]) => labels[key] === value);
}

/** Sorted by name. */
export async function chosenImages(flags: GivenFlags, io: CommandIo): Promise<readonly CriImage[]> {
  const { images } = await callRuntime(io, 'ListImages', { method: 'ListImages' });
  const name = flags.get('--name') ?? flags.operands[0];
  const filters = flags.all('--filter').map(imageFilter);
  return images
    .filter(({ repoTags }) => !name || repoTags.some((tag) => tag.startsWith(name) || tag.includes(`/${name}`)))
    .filter((image) => filters.every((passes) => passes(image)))
    .sort((a, b) => ((a.repoTags[0] ?? a.id) < (b.repoTags[0] ?? b.id) ? -1 : 1));
}

function imageFilter(filter: string): (image: CriImage) => boolean {
  const [, kind, value = ''] = /^(\w+)=(.*)$/s.exec(filter) ?? [];
  if (kind === 'dangling') return ({ repoTags }) => value === String(repoTags.length === 0);
  if (kind === 'reference')
    return ({ repoDigests }) => matchesGoRegex(value, repoDigests[0]?.split('@')[0] ?? '<none>');
  if (kind === 'before' || kind === 'since') throw new CrictlError(`crictl images --filter ${kind}`, 64);
  throw new CrictlError(`listing images: filter images: unknown filter flag: ${filter}`);
}
