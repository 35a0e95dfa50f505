/** A statechart as a mechanism: its picture, its narrator and its controls. */
import { controlsOfEtcd } from '../close-ups/etcd/mechanism.ts';
import type { PictureControl } from '../controls/control.ts';
import { deletionOf, replicasOf } from '../controls/objects.ts';
import { namedByHost, switchOf } from '../controls/switches.ts';
import type { Mechanism } from '../mechanism/mechanism.ts';
import type { Subject } from '../subject/subject.ts';
import { workloadsNamed } from '../subject/workloads.ts';
import type { Chart } from './chart.ts';
import { chartOf } from './chart-of.ts';
import { chosenPods } from './chosen.ts';
import { ChartNarrator } from './narrator.ts';
import { sourceOf } from './sources.ts';

const mostOfAKind = 3;

/** @param name  from the entry `chart/NAME` */
export function chartMechanism(name: string): Mechanism<Chart> {
  return {
    pictureOf({ entries, focus, language, world }) {
      const source = sourceOf(world, name, entries);
      return source && chartOf(source.machine, source.tokens(), language, focus?.stepText);
    },
    narrate(subject, change) {
      const source = sourceOf(subject.world, name, subject.entries);
      return source ? new ChartNarrator(source, subject, change) : { after: () => [], patienceUs: () => 0 };
    },
    controlsOf: (subject) => controlsOfChart(name, subject),
  };
}

/** A program's chart has the switches of its copies. The charts of pods and keys have the controls of what the entries name. */
function controlsOfChart(name: string, subject: Subject): PictureControl[] {
  if (name === 'etcd') return controlsOfEtcd(subject);
  const { entries, language, world } = subject;
  const source = sourceOf(world, name, entries);
  if (!source) return [];
  if (source.isInner) {
    const workloads = workloadsNamed(world, entries).slice(0, mostOfAKind);
    const pods = chosenPods(world, entries).slice(0, mostOfAKind);
    return [
      ...workloads.flatMap((workload) => replicasOf(workload, language)),
      ...pods.flatMap((pod) => deletionOf(pod, language)),
    ];
  }
  // The tokens are sorted by their last move, but a switch must keep its place.
  const hosts = [...new Set(source.tokens().flatMap(({ host }) => host ?? []))].sort().slice(0, mostOfAKind);
  return hosts.flatMap((host) =>
    switchOf(world.kernel.state, `${host}/${name}`, language).map((control) => namedByHost(control, host, language)),
  );
}
