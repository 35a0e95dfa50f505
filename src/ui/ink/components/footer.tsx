/** The last row of a screen. */
import { useTutor } from '../hooks/use-model.ts';
import { footerRow } from '../parts/footer.ts';
import { Line } from './lines.tsx';

export function Footer() {
  return <Line text={useTutor((model) => footerRow(model).text)} />;
}
