/** The X-ray takes the rows of the picture and the words. Below it stay the last rows of the output, what Enter does, and the prompt. */
import { isAtPrompt } from '../../tutor/core/common-state.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { actionRows } from '../work/action.ts';
import { inputRows, isWorkScreen } from '../work/work-layout.ts';

/** The rows of each part below the header, from top to bottom. The first two count the rule above them. */
export interface XRayLayout {
  readonly pane: number;
  readonly output: number;
  readonly toDo: number;
  readonly prompt: number;
  /** On the big screen and on the screens without a prompt. */
  readonly footer: number;
}

const outputRows = { usual: 3, least: 1, usualFromHeight: 16 };

export function xrayLayout(model: TerminalModel): XRayLayout {
  const { height, width } = model.state;
  const atMostAQuarter = (rows: readonly unknown[]) => Math.min(rows.length, Math.floor(height / 4));
  const hasPrompt = isAtPrompt(model);
  const output = hasPrompt ? 1 + outputRows[height >= outputRows.usualFromHeight ? 'usual' : 'least'] : 0;
  const prompt = hasPrompt ? atMostAQuarter(inputRows(model, width - 2, height)) : 0;
  const toDo = isWorkScreen(model) ? atMostAQuarter(actionRows(model, width - 2)) : 0;
  const footer = Number(toDo === 0);
  return { pane: height - 1 - output - toDo - prompt - footer, output, toDo, prompt, footer };
}
