/** The screen of a talk. */
import { Lines } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { bigScreenOf } from '../stage/stage.ts';

export function TalkScreen() {
  return <Lines lines={useTutor((model) => bigScreenOf(model).lines)} />;
}
