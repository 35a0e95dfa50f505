/** The X-ray has the tracks of the scene, or a list where the stations have no room. */
import { type KubeletCloseUp, shownPods } from '../../pictures/close-ups/kubelet/data.ts';
import { wrap } from '../../words/line.ts';
import type { PaneSize } from '../pane.ts';
import { healthStyle, type Theme } from '../theme.ts';
import { kubeletTracks } from './in-scene/kubelet.ts';
import { flow, ink } from './shapes.ts';

const narrowestTrack = 66;

export function drawKubelet(kubelet: KubeletCloseUp, room: PaneSize, theme: Theme): string[] {
  if (room.width >= narrowestTrack) return kubeletTracks(kubelet, { ...room, height: Math.max(5, room.height) }, theme);
  const { pods, stations, outages, heartbeat } = kubelet;
  const rows = shownPods(pods, pods.items.length).flatMap(({ shortName, health, label, track, why, message }) => [
    ...flow(
      [
        ink(theme, 'bold', shortName),
        theme.state(health, ink(theme, undefined, `${stations[track.length]}: ${label}`)),
      ],
      room.width,
    ),
    ...[...why, message]
      .filter(Boolean)
      .flatMap((text) => wrap(ink(theme, undefined, text), room.width - 2))
      .map((line) => `  ${line}`),
  ]);
  const facts = [...outages, ...heartbeat].map(({ health, text }) => ink(theme, healthStyle[health], text));
  return [...rows, '', ...flow(facts, room.width)];
}
