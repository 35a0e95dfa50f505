/** The X-ray of a part, a node or an object, above the prompt. */

import { Box } from 'ink';
import { cells, neutralise } from '../../words/line.ts';
import { Footer, Header } from '../components/framed.tsx';
import { Lines, textsOf } from '../components/lines.tsx';
import { NextAction, Prompt } from '../components/work.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { composeClock } from '../parts/header.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { inspectionOf } from '../xray/open-tab.ts';
import { outputBelowXRay, xrayRows } from '../xray/tab-pane.ts';
import { xrayLayout } from '../xray/xray-layout.ts';

export function XRayScreen() {
  const { footer, output, pane, prompt, toDo } = useTutor(xrayLayout);
  const width = useTutor(({ state }) => state.width - 2);
  return (
    <>
      <Header title={useTutor(titleOf)} />
      <Box flexDirection="column" paddingX={1}>
        <OpenTab height={pane} />
        <LastOutput height={output} />
        {toDo > 0 && <NextAction height={toDo} width={width} />}
        {prompt > 0 && <Prompt height={prompt} width={width} />}
      </Box>
      {footer > 0 && <Footer />}
    </>
  );
}

function OpenTab({ height }: { readonly height: number }) {
  return <Lines lines={useTutor((model) => textsOf(xrayRows(model, height)))} />;
}

function LastOutput({ height }: { readonly height: number }) {
  return <Lines lines={useTutor((model) => textsOf(outputBelowXRay(model, height)))} />;
}

/** @returns the subject with its state, shortened to leave room for the clock */
function titleOf(model: TerminalModel): string {
  const { state, text, theme } = model;
  const { width } = state;
  const inspection = inspectionOf(model);
  const id = neutralise(inspection?.id ?? state.partId);
  const clock = composeClock(model);
  const word = inspection ? `  ${theme.state(inspection.health, inspection.state)}` : '';
  const room = width - cells(clock) - cells(word) - (width < 70 ? 9 : 22);
  const long = text.xray.title(id);
  return `${cells(long) <= room ? long : shortened(id, room)}${word}`;
}

/** Shortens a name in the middle, because its ends say more. */
function shortened(id: string, room: number): string {
  if (cells(id) <= room || room < 8) return id;
  const end = Math.floor(room / 3);
  return `${id.slice(0, room - end - 1)}…${id.slice(-end)}`;
}
