/** Compares command lines by their canonical form, in the cluster in which they would run. */
import { currentNamespace } from '../../../sim/cluster/observe/machines.ts';
import { objectNamed, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import { findKind } from '../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { record, text, texts } from '../../../sim/lib/fields.ts';
import type { Call, NamedPod, Surroundings } from './call.ts';
import { kubectlFlagSpecs } from './kubectl-call.ts';
import { canonicalLine } from './line.ts';

/** @returns those of the offered lines that have the effect of the typed one */
export function equalLines(typed: string, offered: readonly string[], state?: KernelState): string[] {
  const around = state ? surroundingsIn(state) : {};
  const { calls, text: wanted } = canonicalLine(typed, around);
  const pods = state ? calls.flatMap((call) => podsNamedBy(call, state, around)) : [];
  return offered.filter((line) =>
    [around, ...(pods.length > 0 ? [{ ...around, pods }] : [])].some(
      (each) => canonicalLine(line, each).text === wanted,
    ),
  );
}

/** Whether both lines call the same program for the same purpose, such as `kubectl get pods`, with whatever names and flags. */
export function haveCommonCall(one: string, other: string): boolean {
  const purposesOf = (line: string) =>
    canonicalLine(line).calls.flatMap(({ operands: [first = ''], program, subcommand }) =>
      program === 'ssh' ? [] : `${program} ${subcommand} ${program === 'kubectl' ? first.split('/')[0] : ''}`,
    );
  const purposes = purposesOf(one);
  return purposesOf(other).some((purpose) => purposes.includes(purpose));
}

/** @returns each call of kubectl in the line as an author may write it: with each name of the kind, and with short or long flags */
export function kubectlSpellings(line: string): string[] {
  return canonicalLine(line).calls.flatMap(({ flags, operands, program, subcommand }) => {
    if (program !== 'kubectl') return [];
    const specs = kubectlFlagSpecs(subcommand);
    const long = flags.map((flag) => flag.join('='));
    const short = flags.map(([name, ...value]) => {
      const letter = specs.find((spec) => `--${spec.name}` === name)?.short;
      return [letter ? `-${letter}` : name, ...value].join(' ');
    });
    const kind = findKind(operands[0]?.split('/')[0] ?? '');
    const targets = (kind ? [kind.plural, kind.singular, ...kind.shortNames] : []).flatMap((name) => {
      const joined = operands.join(' ').replace(/^[^/ ]+/, name);
      return [joined, joined.replace(/^(\S+?)\//, '$1 ')];
    });
    return (kind ? targets : [operands.join(' ')]).flatMap((target) =>
      [long, short].map((written) => ['kubectl', subcommand, target, ...written].filter(Boolean).join(' ')),
    );
  });
}

function surroundingsIn(state: KernelState): Surroundings {
  return { namespace: currentNamespace(state), customKind: (name) => customPlural(state, name.toLowerCase()) };
}

function customPlural(state: KernelState, name: string): string | undefined {
  for (const definition of objectsOf(state, 'customresourcedefinitions')) {
    const names = record(definition, 'spec', 'names');
    const own = [
      ...['plural', 'singular', 'kind'].map((field) => text(names, field).toLowerCase()),
      ...texts(names, 'shortNames'),
    ];
    const group = text(definition, 'spec', 'group');
    if (own.some((each) => name === each || name === `${each}.${group}`)) return text(names, 'plural');
  }
  return undefined;
}

function podsNamedBy({ flags, operands }: Call, state: KernelState, around: Surroundings): NamedPod[] {
  const namespace = flags.find(([name]) => name === '--namespace')?.[1] ?? around.namespace;
  const named = (target: string) => objectNamed(state, target.replace('/', `/${namespace}/`));
  const ownerOf = (object: KubeObject | undefined) =>
    (object?.metadata.ownerReferences ?? []).map(({ kind, name }) => `${findKind(kind)?.plural ?? kind}/${name}`);
  return operands.flatMap((operand) => {
    const pod = /^pods\/[^/]+$/.test(operand) ? named(operand) : undefined;
    const owners = ownerOf(pod).flatMap((owner) => [owner, ...ownerOf(named(owner))]);
    return pod ? [{ metadata: pod.metadata, owners }] : [];
  });
}
