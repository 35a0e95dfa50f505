/** The screen of a talk. */
import { Lines } from '../components/lines.tsx';
import { useTutor } from '../hooks/use-model.ts';
import { stageOf } from '../stage/stage.ts';

export function StageScreen() {
  return <Lines lines={useTutor((model) => stageOf(model).lines)} />;
}
