/** The map of the cluster in a part of the screen, without a selection. */

import { clusterRemark } from '../../tutor/cluster/cluster-map.ts';
import { useScene } from '../hooks/use-scene.ts';
import { mapInPane } from '../parts/map.ts';
import { inside, type PaneFrame } from '../parts/pane.ts';
import { Pane } from './pane.tsx';

export function MapPane(frame: PaneFrame) {
  const scene = useScene();
  const room = inside(frame.width, frame.height);
  const remark = clusterRemark(scene.cluster.cluster(), scene.text);
  return <Pane {...frame} remark={remark} lines={mapInPane(scene, room.width, room.height).lines} />;
}
