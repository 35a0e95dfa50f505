/** The timeline screen: the cluster at the selected moment, with the timeline below. */
import { clusterRemark } from '../../cluster/cluster-map.ts';
import { shownSpan } from '../../tutor/app/commands/timeline.ts';
import { formatTime } from '../../words/format-time.ts';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Pane } from '../components/pane.tsx';
import { useModel } from '../hooks/use-model.ts';
import { inside, type PaneSize } from '../pane.ts';
import { composeDifferences, composeTimeline } from '../parts/timeline.ts';
import { composeTrace } from '../parts/trace.ts';
import { drawScene, drawSceneRow, sceneSize } from '../scene/draw-scene.ts';

/** The scene with the border and the padding of its pane. */
const scenePane = { width: sceneSize.width + 4, height: sceneSize.height + 2 };

export function TimelineScreen() {
  const { state, text } = useModel();
  const { width, height, timeline } = state;
  const lineHeight = Math.min(14, Math.max(6, Math.floor(height * 0.35)));
  const momentHeight = height - 2 - lineHeight;
  return (
    <>
      <Header title={text.time.title} />
      {timeline.isComparing ? (
        <Differences width={width} height={momentHeight} />
      ) : (
        <Moment width={width} height={momentHeight} />
      )}
      <Timeline width={width} height={lineHeight} />
      <Footer />
    </>
  );
}

function Timeline({ width, height }: PaneSize) {
  const model = useModel();
  const { cluster, text, theme } = model;
  const { history } = cluster;
  const atUs = history.lookingAtUs ?? history.nowUs;
  const ago =
    history.lookingAtUs === undefined ? text.time.now : text.time.ago(formatTime(history.nowUs - atUs, false));
  const way = history.travelled === undefined ? '' : `  ${text.time.onTheWay(Math.floor(100 * history.travelled))}`;
  const others = history.others.length === 0 ? '' : text.time.others(history.others.length);
  const room = inside(width, height);
  const lines = composeTimeline(history.marks(), shownSpan(model), atUs, room.width, room.height, theme, text);
  return <Pane title={`${ago}${way}`} remark={others} width={width} height={height} isFocused lines={lines} />;
}

function Differences({ width, height }: PaneSize) {
  const { cluster, text, theme } = useModel();
  const { lookingAtUs } = cluster.history;
  if (lookingAtUs === undefined) {
    const lines = [theme.paint('dim', text.time.pickMoment)];
    return <Pane title={text.time.asItIs} width={width} height={height} lines={lines} />;
  }
  const room = inside(width, height);
  const lines = composeDifferences(cluster.history.differences(), room.width, room.height, theme, text);
  return (
    <Pane title={text.time.differences(formatTime(lookingAtUs, true))} width={width} height={height} lines={lines} />
  );
}

/** The scene, and the trace in the rows that it leaves. */
function Moment({ width, height }: PaneSize) {
  const traceHeight = height - scenePane.height;
  const hasTrace = traceHeight >= 3;
  return (
    <>
      <MomentScene width={width} height={hasTrace ? scenePane.height : height} />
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
  const isWhole = width >= scenePane.width && height >= scenePane.height;
  const rows = isWhole ? drawScene(scene, theme) : [drawSceneRow(scene, inside(width, height).width, theme)];
  const lines = rows.map((row) => row?.text ?? '');
  return (
    <Pane
      title={title}
      remark={clusterRemark(cluster.cluster(), text.language)}
      width={width}
      height={height}
      lines={lines}
    />
  );
}

function MomentTrace({ width, height }: PaneSize) {
  const { cluster, text, theme } = useModel();
  const room = inside(width, height);
  const lines = composeTrace(cluster.trace(room.height), room.width, room.height, theme, text);
  return <Pane title={text.panes.trace} width={width} height={height} lines={lines} />;
}
