/** The first and the last row of a screen, around its content. */
import type { PropsWithChildren } from 'react';
import { useTutor } from '../hooks/use-model.ts';
import type { PaneView } from '../pane.ts';
import { footerRow } from '../parts/footer.ts';
import { composeClock, headerLine } from '../parts/header.ts';
import { Line } from './lines.tsx';
import { Pane } from './pane.tsx';

interface HeaderProps {
  /** What the screen shows. */
  readonly title: string;
  /** At the right end; the clock if not given. */
  readonly right?: string;
}

export function Framed({ children, ...header }: PropsWithChildren<HeaderProps>) {
  return (
    <>
      <Header {...header} />
      {children}
      <Footer />
    </>
  );
}

/** A pane that fills the screen between the header and the footer. `screenRoom` is the size inside it. */
export function ScreenPane(pane: Pick<PaneView, 'lines' | 'remark' | 'title'>) {
  const size = useTutor(({ state }) => ({ width: state.width, height: state.height - 2 }));
  return <Pane {...pane} {...size} isFocused />;
}

export function Header({ title, right }: HeaderProps) {
  const line = useTutor((model) => headerLine(title, right ?? composeClock(model), model.state.width, model.theme));
  return <Line text={line} />;
}

export function Footer() {
  return <Line text={useTutor((model) => footerRow(model).text)} />;
}
