/** The parts of the working screen, as its components select them. */
import type { Row } from '../../../../src/ui/ink/rows.ts';
import type { TerminalModel } from '../../../../src/ui/ink/terminal-model.ts';
import { pageIn } from '../../../../src/ui/ink/work/folded-page.ts';
import { edgeOf, outputPaneRows } from '../../../../src/ui/ink/work/output-pane.ts';
import { sceneRows } from '../../../../src/ui/ink/work/scene.ts';
import { toDoRows } from '../../../../src/ui/ink/work/to-do.ts';
import { inputRows, workLayout } from '../../../../src/ui/ink/work/work-layout.ts';
import { withoutColours } from '../../../../src/ui/words/line.ts';

const plain = (rows: readonly Row[]) => rows.map(({ text }) => withoutColours(text).trimEnd());

/** @returns lines without colours; `output` and `toDo` begin with their rule */
export function partsOf(model: TerminalModel) {
  const layout = workLayout(model);
  return {
    layout,
    text: plain(pageIn(model, layout.text.rows)),
    scene: plain(sceneRows(model, { width: layout.width - layout.scene.left, height: layout.scene.room })),
    output: plain(outputPaneRows(model, layout.output, edgeOf(layout))),
    toDo: plain(toDoRows(model, layout.isBrief).slice(-layout.toDo)),
    prompt: plain(inputRows(model, layout.prompt)),
  };
}
