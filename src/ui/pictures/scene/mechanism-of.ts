/** The scene of a mechanism: the close-up or the statechart that an entry of `picture` names. */

import type { Entry } from '../../../lessons/run/picture-entry.ts';
import type { Chart } from '../charts/chart.ts';
import { chartMechanism } from '../charts/mechanism.ts';
import type { CloseUp } from '../close-ups/close-up.ts';
import { clientLogOf } from '../facts/traffic/client-log.ts';
import type { Mechanism } from '../mechanism/mechanism.ts';
import { namesOfEntries } from '../subject/entries.ts';
import type { Subject } from '../subject/subject.ts';
import { keepsChanging } from '../watched.ts';
import { closeUps } from './close-up-of.ts';
import type { MechanismScene } from './scene.ts';

export type Picture = Chart | CloseUp;

const longestStrip = 12;
/** A visitor that has logged nothing for this long has stopped, and its old requests say nothing about the present. */
const silenceUs = 5_000_000;

export function mechanismOf(entries: readonly Entry[]): Mechanism<Picture> | undefined {
  const [[chart], [closeUp = '']] = [namesOfEntries(entries, 'chart'), namesOfEntries(entries, 'closeUp')];
  return chart === undefined ? closeUps.get(closeUp) : chartMechanism(chart);
}

/** @returns undefined if the entries name no mechanism, or if there is nothing for it to show */
export function mechanismSceneOf(subject: Subject): MechanismScene | undefined {
  const { world } = subject.focus?.real ?? subject;
  const picture = world && mechanismOf(subject.entries)?.pictureOf({ ...subject, world });
  return picture && sceneWith(picture, subject);
}

export function sceneWith(picture: Picture, { focus, language, world }: Omit<Subject, 'entries'>): MechanismScene {
  // A component's timers, logs and heartbeats run on in a quiet cluster.
  keepsChanging(world);
  const client = focus?.lesson.requests;
  const log = client === undefined ? undefined : clientLogOf(world, client, longestStrip);
  const caption = { language, notes: [], visits: log && world.now - log.lastUs < silenceUs ? log.visits : [] };
  return 'of' in picture
    ? { kind: 'closeUp', closeUp: picture, ...caption }
    : { kind: 'chart', chart: picture, ...caption };
}
