/** The X-ray of a component, a node or an object. */

import type { TabView } from '../../../pictures/xray/inspection.ts';
import { chartsOfTab } from '../../../pictures/xray/machine.ts';
import { type TabContent, tabContent } from '../../../pictures/xray/tabs/tab-content.ts';
import { line } from '../../../words/data-blocks.ts';
import { matching } from '../../../words/filter-blocks.ts';
import { glyphs } from '../../../words/health.ts';
import { dim } from '../../../words/spans.ts';
import { chartBlock } from '../../chart/blocks.ts';
import type { Block, Sheet } from '../../frame/frame.ts';
import { openerButton } from '../opener.ts';
import { backButton, filterField, type PageModel, widePixels } from '../parts.ts';

export function xraySheet(model: PageModel): Sheet {
  const { cluster, state, text } = model;
  const inspection = cluster.inspect(state.partId, state.xray.tab);
  const id = inspection?.id ?? state.partId;
  // In a lesson, the link would lead away from the task.
  const opener =
    model.policy.texts === 'sandbox' ? openerButton(id.replace(/^[^/]*\//, ''), model, state.language) : [];
  const buttons = [...(state.xray.opened.length > 0 ? [backButton(model)] : []), ...opener];
  const head = { title: text.xray.title(id), buttons };
  if (!inspection) return { ...head, id: `xray ${id}`, blocks: [line(dim(text.xray.none))] };
  const { health, tabs, view } = inspection;
  const content = tabContent(view, state.language);
  return {
    ...head,
    id: `xray ${id} ${view.kind}`,
    remark: `${glyphs[health]} ${inspection.state}`,
    ...(view.kind !== 'closeUp' && { field: filterField(model) }),
    tabs: tabs.map((tab) => ({
      label: text.xray.tabs[tab],
      action: { kind: 'tab', tab },
      isPrimary: tab === view.kind,
    })),
    blocks: tabBlocks(view, content, model),
    startsAtEnd: content.startsAtEnd,
  };
}

function tabBlocks(view: TabView, { blocks }: TabContent, { pixels, state, text }: PageModel): readonly Block[] {
  if (view.kind === 'closeUp') return [{ kind: 'closeUp', closeUp: view.describe(text.language) }];
  const query = state.find.filters.xray ?? '';
  if (query !== '') {
    const found = matching(blocks, query);
    return found.length > 0 ? found : [line(dim(text.find.none))];
  }
  if (view.kind !== 'machine') return blocks;
  // On a wide page, the X-ray shares the window with the step's text.
  const width = pixels < widePixels ? pixels - 32 : Math.min(900, pixels / 2);
  return [...chartsOfTab(view, state.language).map((chart) => chartBlock(chart, width)), ...blocks];
}
