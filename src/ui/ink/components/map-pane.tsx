/** The map of the cluster in a part of the screen, without a selection. */

import { clusterRemark } from '../../tutor/cluster/cluster-map.ts';
import { useModel } from '../hooks/use-model.ts';
import { mapInPane } from '../parts/map.ts';
import { inside, type PaneFrame } from '../parts/pane.ts';
import { Pane } from './pane.tsx';

export function MapPane(frame: PaneFrame) {
  const model = useModel();
  const room = inside(frame.width, frame.height);
  const remark = clusterRemark(model.cluster.cluster(), model.text);
  return <Pane {...frame} remark={remark} lines={mapInPane(model, room.width, room.height).lines} />;
}
