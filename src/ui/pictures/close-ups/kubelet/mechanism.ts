import type { Mechanism } from '../../mechanism/mechanism.ts';
import { standInOn } from '../../subject/programs.ts';
import { choiceOf } from './choice.ts';
import { controlsOfNode } from './controls.ts';
import type { KubeletCloseUp } from './data.ts';
import { pictureOfNode } from './kubelet.ts';
import { KubeletNarrator } from './narrator.ts';
import { readNode } from './node.ts';
import { pictureOfStandIn } from './stand-in.ts';
import { kubeletWords } from './words.ts';

export const kubeletMechanism: Mechanism<KubeletCloseUp> = {
  pictureOf(subject) {
    const { host, chosen } = choiceOf(subject);
    const words = kubeletWords[subject.language];
    if (host === undefined) return undefined;
    const node = readNode(subject.world.kernel.state, host);
    const standIn = node.kubelet ? undefined : standInOn(host, 'kubelet', subject);
    return standIn
      ? pictureOfStandIn(node, standIn, { chosen }, words, subject.language)
      : pictureOfNode(node, { chosen }, words);
  },
  controlsOf(subject) {
    const { language, world } = subject;
    const { host, chosen } = choiceOf(subject);
    const words = kubeletWords[language];
    return host === undefined ? [] : controlsOfNode(readNode(world.kernel.state, host), chosen, language, words);
  },
  narrate: (subject, change) => new KubeletNarrator(subject, change),
  // A Lease that is late is drawn all the same, because it explains the node's state.
  without: (picture, parts) =>
    parts.includes('lease') && picture.heartbeat.every(({ health, isLit }) => health === 'good' && !isLit)
      ? { ...picture, heartbeat: [] }
      : picture,
};
