import type { Mechanism } from '../../slowly/narrator.ts';
import { textFor } from '../../text/language.ts';
import { choiceOf } from './choice.ts';
import type { KubeletCloseUp } from './data.ts';
import { pictureOfNode } from './kubelet.ts';
import { KubeletNarrator } from './narrator.ts';
import { readNode } from './node.ts';

export const kubeletMechanism: Mechanism<KubeletCloseUp> = {
  pictureOf(subject) {
    const { host, chosen } = choiceOf(subject);
    const words = textFor(subject.language).xray.closeUps.kubelet;
    return host === undefined
      ? undefined
      : pictureOfNode(readNode(subject.world.kernel.state, host), { chosen }, words);
  },
  narrate: (subject, change) => new KubeletNarrator(subject, change),
};
