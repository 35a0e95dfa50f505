/** Every item of the header reaches the terminal, the page and the screen reader. */
import { expect, test } from 'vitest';
import type { TerminalModel } from '../../../../../src/ui/ink/terminal-model.ts';
import { workHeader } from '../../../../../src/ui/ink/work/header.ts';
import { statementsOn } from '../../../../../src/ui/plain/plain-screen.ts';
import { headerOf } from '../../../../../src/ui/tutor/app/views/header.ts';
import type { RenderPage } from '../../../../../src/ui/web/frame/frame.ts';
import { frameOf } from '../../../../../src/ui/web/screens/screen.ts';
import { withoutColours } from '../../../../../src/ui/words/line.ts';
import { fakeLesson, fakeModel } from '../../../ink/fake-cluster.ts';
import { openFake } from '../../../ink/open-fake.ts';

// The path is computed, because the page's components need the DOM's types and the tests are checked without them.
const { render }: { render: RenderPage } = await import(
  `${import.meta.dirname}/../../../../../src/ui/web/view/render.tsx`
);

const screens: Readonly<Record<string, Partial<TerminalModel>>> = {
  // The screen reader says the subject only at the first step.
  'a lesson': { screen: 'lesson', step: 'command', lesson: { ...fakeLesson, stepIndex: 0 } },
  'the sandbox': { screen: 'sandbox' },
};

function headerOnPage(model: TerminalModel): string {
  const frame = frameOf({ ...model, pixels: 1_280 }, undefined, openFake().tutor.options, () => expect.unreachable());
  return /<header>.*<\/header>/s.exec(render({ frame, root: '' }))?.[0] ?? '';
}

test.each(Object.entries(screens))('all three media show every item of the header of %s', (_name, screen) => {
  const model = fakeModel({ width: 200, height: 40 }, screen);
  const { items } = headerOf(model);
  const inTerminal = withoutColours(workHeader(model).text);
  const onPage = headerOnPage(model);
  const spoken = statementsOn(model)[0].find(({ line }) => line.startsWith(items[0]!.text))?.line;
  expect(items.map(({ role }) => role)).toEqual(expect.arrayContaining(['title', 'subject', 'clock']));
  for (const item of items) {
    const { role, text } = item;
    expect(inTerminal).toContain(('short' in item && item.short) || text);
    expect(onPage).toContain(text);
    // The clock is said on request, which test/host/cli/screen-reader.slow.test.ts checks.
    if (role !== 'clock') expect(spoken).toContain(text);
  }
});
