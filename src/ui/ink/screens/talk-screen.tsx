/** The screen of a talk. */

import { bigScreenOf } from '../big-screen/big-screen.ts';
import { Lines } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-model.ts';

export function TalkScreen() {
  return <Lines lines={useTutor((model) => bigScreenOf(model).lines)} />;
}
