/** Compares the control plane's machines: the versions and flags of their components, and the files that they must share. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { componentRef } from '../../../../sim/diagnosis/refs.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import { lastChangeToFile } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation, machinesOf, nodeOfMachine, processOf } from '../../core/finding.ts';

const PROGRAMS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];

/** Flags that name the machine itself or tell how it joined, and those that only change its log. */
const OWN_FLAG = /^--(name|v|vmodule|log.*|data-dir|etcd-servers|force-new-cluster|initial-.*|.*(address|-urls))$/;

/** Flags that name a file of which each machine needs the same copy. */
const SHARED_FILE = /(ca|signing-(cert|key)|account-(private-)?key|policy|token-auth|config)-file$|^--(\S+-)?config$/;

/** @param only  one of the programs */
export function whyControlPlanesDiffer(context: Investigation, only?: string): readonly Finding[] {
  const hosts = machinesOf(context).filter(({ role }) => role === 'controlPlane');
  return PROGRAMS.filter((program) => (only ?? program) === program).flatMap((program) => {
    const [first, ...others] = hosts.flatMap(({ name }) => processOf(context, name, program) ?? []);
    if (first === undefined) return [];
    return (
      others
        .map((other) => deepest(whyOtherFlag(context, other, first), whyOtherFile(context, other, first)))
        .find(Boolean) ?? []
    );
  });
}

/** The flags by name, and the image. */
function settingsOf(context: Investigation, { host, program, args }: Process): ReadonlyMap<string, string> {
  const flags = args.map((arg) => [arg.split('=')[0] ?? '', arg] as const);
  const pod = objectNamed(context.state, `pod/kube-system/${program}-${nodeOfMachine(context, host)}`) as
    | Pod
    | undefined;
  const image = pod?.spec.containers[0]?.image;
  return new Map([
    ...(image === undefined ? [] : [['image', image] as const]),
    ...flags.filter(([name]) => name.startsWith('--') && !OWN_FLAG.test(name)),
  ]);
}

function whyOtherFlag(context: Investigation, one: Process, other: Process): Finding | undefined {
  const [own, theirs] = [settingsOf(context, one), settingsOf(context, other)];
  // Files may be named after their machine.
  const shared = (settings: typeof own, { host }: Process, name: string) => settings.get(name)?.replaceAll(host, '');
  const name = [...own.keys(), ...theirs.keys()]
    .filter((each) => each !== 'image' || (own.has(each) && theirs.has(each)))
    .find((each) => shared(own, one, each) !== shared(theirs, other, each));
  if (name === undefined) return undefined;
  const isManifest = (path: string) =>
    path.endsWith(`/${one.program}.yaml`) || path.endsWith(`/${one.program}.service`);
  return finding(
    {
      kind: 'flagDiffers',
      subject: componentRef(one.program),
      host: one.host,
      other: other.host,
      own: own.get(name),
      theirs: theirs.get(name),
      flag: name,
    },
    latest(...[one, other].map(({ host }) => lastChangeToFile(context, host, isManifest))),
  );
}

/** What is on the disk counts, because the next restart reads it. */
function whyOtherFile(context: Investigation, one: Process, other: Process): Finding | undefined {
  const textOf = ({ host }: Process, path: string) => context.state.hosts.get(host)?.files.get(path)?.content.trim();
  const path = one.args
    .map((arg) => arg.split('='))
    .find(([name = '', value = '']) => SHARED_FILE.test(name) && textOf(one, value) !== textOf(other, value))?.[1];
  if (path === undefined) return undefined;
  return finding(
    { kind: 'fileDiffers', subject: componentRef(one.program), path, host: one.host, other: other.host },
    latest(...[one, other].map(({ host }) => lastChangeToFile(context, host, (changed) => changed === path))),
  );
}
