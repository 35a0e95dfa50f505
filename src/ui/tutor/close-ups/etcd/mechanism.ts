import { hostsOf } from '../../scene/hosts.ts';
import type { Subject } from '../../scene/subject.ts';
import type { Mechanism } from '../../slowly/narrator.ts';
import { textFor } from '../../text/language.ts';
import type { EtcdCloseUp } from './data.ts';
import { etcdCloseUp } from './etcd.ts';

export const etcdMechanism: Mechanism<EtcdCloseUp> = {
  pictureOf,
  narrate: () => ({ after: () => [], patienceUs: () => 0 }),
};

function pictureOf(subject: Subject) {
  const { language, world } = subject;
  const { state } = world.kernel;
  const words = textFor(language).xray.closeUps;
  return etcdCloseUp(state, hostsOf(world, 'controlPlane')[0] ?? '', words);
}
