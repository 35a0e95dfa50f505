/** The first row of every screen. */
import { useTutor } from '../hooks/use-model.ts';
import { composeClock } from '../parts/clock.ts';
import { headerLine } from '../parts/header.ts';
import { Line } from './lines.tsx';

interface HeaderProps {
  /** What the screen shows. */
  readonly title: string;
  /** At the right end; the clock if not given. */
  readonly right?: string;
}

export function Header({ title, right }: HeaderProps) {
  const line = useTutor(({ cluster, state, text, theme }) =>
    headerLine(title, right ?? composeClock(cluster.clock(), theme, text), state.width, theme),
  );
  return <Line text={line} />;
}
