import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { processOf } from '../../../../sim/cluster/observe/processes.ts';
import { hostsOf } from '../../scene/hosts.ts';
import { all } from '../../scene/objects.ts';
import type { Subject } from '../../scene/subject.ts';
import { isOfSystem, podsOfEntry } from '../../scene/workloads.ts';
import type { Mechanism } from '../../slowly/narrator.ts';
import { textFor } from '../../text/language.ts';
import { byAge } from '../pieces.ts';
import type { KubeletCloseUp } from './data.ts';
import { kubeletCloseUp } from './kubelet.ts';

export const kubeletMechanism: Mechanism<KubeletCloseUp> = {
  pictureOf,
  narrate: () => ({ after: () => [], patienceUs: () => 0 }),
};

function pictureOf(subject: Subject) {
  const { language, world } = subject;
  const { state } = world.kernel;
  const words = textFor(language).xray.closeUps;
  const { host, pod } = kubeletOf(subject);
  return host === undefined ? undefined : kubeletCloseUp(state, host, pod, words);
}

/** The node that is named, or else one whose kubelet is down. On it, the newest pod that is not Ready, or else the newest. */
function kubeletOf({ entries, world }: Subject) {
  const { state } = world.kernel;
  const isDown = (host: string) => processOf(state, `${host}/kubelet`)?.paused !== false;
  const workers = hostsOf(world, 'worker');
  const asked = entries.flatMap((entry) => /^(?:node|machine)\/(.+)/.exec(entry)?.[1] ?? []);
  const chosen = [asked, workers.filter(isDown)].find(({ length }) => length > 0);
  const own = entries.flatMap((entry) => podsOfEntry(world, entry));
  const others = all(world, 'Pod').filter(({ metadata }) => !isOfSystem(metadata.namespace));
  const [pods = []] = [own, others]
    .map((list) => list.filter(({ spec }) => spec.nodeName && (chosen?.includes(spec.nodeName) ?? true)).sort(byAge))
    .filter(({ length }) => length > 0);
  const pod = pods.findLast((each) => !isTrue(each, 'Ready')) ?? pods.at(-1);
  return { host: pod?.spec.nodeName ?? (chosen ?? workers)[0] ?? hostsOf(world, 'controlPlane')[0], pod };
}
