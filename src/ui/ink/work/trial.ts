/** The rows around the scene of a trial: its caption above, and below it what the learner's program asks the API server. */
import type { LoggedRequest } from '../../../shell/laptop/gateway/logged-request.ts';
import { drawnTrialOf } from '../../tutor/modes/project/project-scene.ts';
import { cells, clip } from '../../words/line.ts';
import type { TerminalModel } from '../terminal-model.ts';

const statusWidth = 3;
const styles = { running: 'bold', passed: 'good', failed: 'bad' } as const;

/** @returns a heading and the requests, newest first. They fill the height, so that the output below stays in its place */
export function requestsOfTrial(model: TerminalModel, width: number, height: number): string[] {
  const { text, theme } = model;
  const requests = drawnTrialOf(model)?.requests?.();
  if (!requests) return [];
  const rows = Array.from({ length: height - 1 }, (_, index) => {
    const request = requests.at(-1 - index);
    return request ? rowOf(request, width, model) : '';
  });
  return [theme.paint('dim', clip(text.project.drawnTrial.requests, width)), ...rows];
}

/** `201 POST /apis/apps/v1/namespaces/default/deployments (shop)` */
function rowOf({ answer, hasSucceeded, kind, line }: LoggedRequest, width: number, { theme }: TerminalModel): string {
  const status = answer === undefined ? '…' : (/^\d{3}\b/.exec(answer)?.[0] ?? '-');
  const style = hasSucceeded ? 'good' : answer ? 'warn' : 'dim';
  const request = withShortPath(line, width - statusWidth - 1);
  return `${theme.paint(style, status.padStart(statusWidth))} ${kind === 'write' ? request : theme.paint('dim', request)}`;
}

/** The end of a path names the object, so a long one loses its beginning. */
function withShortPath(line: string, width: number): string {
  const shorter = line.replace(/ (…)?\/[^/?]+(?=\/)/, ' …');
  return cells(line) <= width || shorter === line ? clip(line, width) : withShortPath(shorter, width);
}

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
