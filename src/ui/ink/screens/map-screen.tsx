/** The map screen: the whole cluster, with parts, nodes and pods to select and open. */
import { Box } from 'ink';
import { clusterRemark } from '../../tutor/cluster/cluster-map.ts';
import { markedPart } from '../../tutor/cluster/marked-part.ts';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Line } from '../components/lines.tsx';
import { Pane } from '../components/pane.tsx';
import { useModel } from '../hooks/use-model.ts';
import { hasLegend, legendLine, mapSize, pictureOf } from '../parts/map.ts';
import { inside, type PaneSize } from '../parts/pane.ts';
import { composeStatechart } from '../parts/statechart.ts';

export function MapScreen() {
  const model = useModel();
  const { cluster, state, text } = model;
  const { width, height } = mapSize(model);
  const view = cluster.cluster();
  return (
    <>
      <Header title={text.keys.map} />
      <Box>
        <Pane
          title={`${text.panes.cluster} · ${view.name}`}
          remark={clusterRemark(view, text)}
          width={width}
          height={height}
          isFocused
          lines={pictureOf(model).lines}
        />
        {width < state.width && <MarkedPart width={state.width - width} height={height} />}
      </Box>
      {hasLegend(model) && <Line text={legendLine(model)} />}
      <Footer />
    </>
  );
}

/** The statechart of the selected part. */
function MarkedPart({ width, height }: PaneSize) {
  const model = useModel();
  const { cluster, text, theme } = model;
  const id = markedPart(model);
  const xray = cluster.xray(id);
  const lines = xray
    ? composeStatechart(xray, inside(width, height).width, theme, text)
    : [theme.paint('dim', text.xray.none)];
  return <Pane title={id} remark={xray?.machine ?? ''} width={width} height={height} lines={lines} />;
}
