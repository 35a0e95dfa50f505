/** The row above the scene that says that it shows a trial. */

import { drawnTrialOf } from '../../tutor/modes/project/project-scene.ts';
import { cells, clip } from '../../words/line.ts';
import type { TerminalModel } from '../terminal-model.ts';

const styles = { running: 'bold', passed: 'good', failed: 'bad' } as const;

/** @returns no row for any other cluster */
export function captionOfTrial(model: TerminalModel, width: number): string[] {
  const trial = drawnTrialOf(model);
  if (!trial) return [];
  const { text, theme } = model;
  const words = text.project.drawnTrial;
  const title = theme.paint(styles[trial.state], clip(words[trial.state](trial.stage), width));
  const offer = ` · ${words.look}`.split('`').map((part, index) => theme.paint(index === 1 ? 'key' : 'dim', part));
  const whole = title + offer.join('');
  return [trial.state !== 'running' && cells(whole) <= width ? whole : title];
}
