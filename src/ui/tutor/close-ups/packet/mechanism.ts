import { fullTarget } from '../../../../lessons/moments/target.ts';
import { all, targetOf } from '../../scene/objects.ts';
import type { Subject } from '../../scene/subject.ts';
import { isOfSystem } from '../../scene/workloads.ts';
import type { Mechanism } from '../../slowly/narrator.ts';
import { textFor } from '../../text/language.ts';
import type { PacketCloseUp } from './data.ts';
import { serviceCloseUp } from './packet.ts';

export const packetMechanism: Mechanism<PacketCloseUp> = {
  pictureOf,
  narrate: () => ({ after: () => [], patienceUs: () => 0 }),
};

function pictureOf(subject: Subject) {
  const { entries, language, world } = subject;
  const { state } = world.kernel;
  const words = textFor(language).xray.closeUps;
  const services = all(world, 'Service');
  const service =
    services.find((each) => entries.some((entry) => fullTarget(entry) === targetOf(each))) ??
    services.findLast(({ metadata, spec }) => spec.selector && !isOfSystem(metadata.namespace));
  return service && serviceCloseUp(state, service, words);
}
