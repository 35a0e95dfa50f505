/** Keys of the X-ray: switch tabs, move between rows, open a row's subject. */

import { markedPart } from '../../tutor/cluster/marked-part.ts';
import { beginning } from '../../tutor/state.ts';
import type { Tutor } from '../../tutor/tutor.ts';
import { openIndex, openTab } from '../parts/xray/open-tab.ts';
import { moveBy, pageBy, windowOf } from '../parts/xray/tab-lines.ts';
import type { TerminalModel } from '../terminal-model.ts';

export function xrayActions(tutor: Tutor, look: () => TerminalModel) {
  return {
    tab(key: string) {
      const inspection = openTab(look())?.inspection;
      if (!inspection) return;
      const { tabs } = inspection;
      const step = { left: -1, right: 1 }[key];
      const tab =
        tabs[step === undefined ? Number(key) - 1 : (openIndex(inspection) + step + tabs.length) % tabs.length];
      if (tab) tutor.move({ xray: { ...tutor.state.xray, tab, reading: beginning } });
    },
    followLink() {
      const open = openTab(look());
      const marked = open && windowOf(open.tab, tutor.state.xray.reading, open.rows).marked;
      const id = marked === undefined ? undefined : open?.tab.links?.get(marked);
      if (id !== undefined) tutor.give('xray', '', id);
    },
  };
}

export function scrollTab(tutor: Tutor, model: TerminalModel, rows: number): void {
  const open = openTab(model);
  if (!open) return;
  const { xray } = model.state;
  const move = Math.abs(rows) > 1 ? pageBy : moveBy;
  tutor.move({ xray: { ...xray, reading: move(open.tab, xray.reading, open.rows, rows > 0 ? 1 : -1) } });
}

/** The next part, node or object of the same kind. */
export function nextSubject(tutor: Tutor, model: TerminalModel, step: 1 | -1): void {
  const id = markedPart(model);
  const all = model.cluster.subjects(id);
  const partId = all[(all.indexOf(id) + step + all.length) % all.length] ?? id;
  tutor.move({ partId, xray: { tab: model.state.xray.tab, reading: beginning, opened: [] } });
}
