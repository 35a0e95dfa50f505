/** The timeline screen: the cluster at the selected moment, with the timeline below. */

import { clusterRemark } from '../../cluster/cluster-map.ts';
import { formatTime } from '../../words/format-time.ts';
import { Framed } from '../components/framed.tsx';
import { Pane } from '../components/pane.tsx';
import { useModel } from '../hooks/use-model.ts';
import { inside, type PaneSize } from '../pane.ts';
import { composeDifferences, composeTimeline } from '../parts/timeline.ts';
import { composeTrace } from '../parts/trace.ts';
import { drawScene } from '../scene/draw-scene.ts';

/** The heights of the scene's pane, with its border. It grows once the trace has its usual rows. */
const scenePane = { least: 8, most: 16 };
const usualTrace = 8;

export function TimelineScreen() {
  const { state, text } = useModel();
  const { width, height, timeline } = state;
  const lineHeight = Math.min(14, Math.max(6, Math.floor(height * 0.35)));
  const momentHeight = height - 2 - lineHeight;
  return (
    <Framed title={text.time.title}>
      {timeline.isComparing ? (
        <Differences width={width} height={momentHeight} />
      ) : (
        <Moment width={width} height={momentHeight} />
      )}
      <Timeline width={width} height={lineHeight} />
    </Framed>
  );
}

function Timeline({ width, height }: PaneSize) {
  const model = useModel();
  const { cluster, text } = model;
  const { history } = cluster;
  const atUs = history.lookingAtUs ?? history.nowUs;
  const ago =
    history.lookingAtUs === undefined ? text.time.now : text.time.ago(formatTime(history.nowUs - atUs, false));
  const way = history.travelled === undefined ? '' : `  ${text.time.onTheWay(Math.floor(100 * history.travelled))}`;
  const others = history.others.length === 0 ? '' : text.time.others(history.others.length);
  const lines = composeTimeline(atUs, inside(width, height), model);
  return <Pane title={`${ago}${way}`} remark={others} width={width} height={height} isFocused lines={lines} />;
}

function Differences(size: PaneSize) {
  const model = useModel();
  const { cluster, text, theme } = model;
  const { lookingAtUs } = cluster.history;
  if (lookingAtUs === undefined)
    return <Pane {...size} title={text.time.asItIs} lines={[theme.paint('dim', text.time.pickMoment)]} />;
  const lines = composeDifferences(inside(size.width, size.height), model);
  return <Pane {...size} title={text.time.differences(formatTime(lookingAtUs, true))} lines={lines} />;
}

/** The scene, and the trace in the rows that it leaves. */
function Moment({ width, height }: PaneSize) {
  const sceneHeight = Math.max(scenePane.least, Math.min(scenePane.most, height - usualTrace));
  const traceHeight = height - sceneHeight;
  const hasTrace = traceHeight >= 3;
  return (
    <>
      <MomentScene width={width} height={hasTrace ? sceneHeight : height} />
      {hasTrace && <MomentTrace width={width} height={traceHeight} />}
    </>
  );
}

function MomentScene({ width, height }: PaneSize) {
  const { cluster, state, text, theme } = useModel();
  const { lookingAtUs, travelled } = cluster.history;
  const time = formatTime(lookingAtUs ?? 0, true);
  const title =
    lookingAtUs === undefined
      ? text.time.asItIs
      : travelled === undefined
        ? text.time.asItWas(time)
        : text.time.goingTo(time);
  const scene = cluster.scene(state.language, state.overlays.includes('map'));
  const rows = drawScene(scene, { ...inside(width, height), theme });
  const lines = rows.map((row) => row.text);
  const remark = clusterRemark(cluster.cluster(), text.language);
  return <Pane title={title} remark={remark} width={width} height={height} lines={lines} />;
}

function MomentTrace({ width, height }: PaneSize) {
  const model = useModel();
  const room = inside(width, height);
  const lines = composeTrace(model.cluster.trace(room.height), room, model);
  return <Pane title={model.text.panes.trace} width={width} height={height} lines={lines} />;
}
