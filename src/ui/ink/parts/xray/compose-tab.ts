/** Draws any X-ray tab. */
import type { Text } from '../../../tutor/text/en.ts';
import type { TabView } from '../../../tutor/xray/inspection.ts';
import { composeCloseUp } from '../../close-ups/compose-close-up.ts';
import type { Theme } from '../../theme.ts';
import { composeCaches } from './caches.ts';
import { composeConfig } from './config.ts';
import { composeDecisions } from './decisions.ts';
import { composeFields, composeHistory } from './history.ts';
import { composeIptables } from './iptables.ts';
import { composeLog } from './log.ts';
import { composeMachine } from './machine.ts';
import { composeNode } from './node.ts';
import { composeEvents, composeOwners, composeYaml } from './object.ts';
import { composeQueue } from './queue.ts';
import { composeRaft } from './raft.ts';
import type { TabLines } from './tab-lines.ts';
import { composeWatchers } from './watchers.ts';

/**
 * @param width   width of a line in cells
 * @param height  visible rows, to which a close-up adapts
 */
export function composeTab(view: TabView, width: number, theme: Theme, text: Text, height = 24): TabLines {
  switch (view.kind) {
    case 'caches':
      return composeCaches(view, theme, text);
    case 'closeUp':
      return composeCloseUp(view.describe(text.xray.closeUps), { width, height }, theme);
    case 'decisions':
      return composeDecisions(view, width, theme, text);
    case 'queue':
      return composeQueue(view, theme, text);
    case 'config':
      return composeConfig(view, theme, text);
    case 'events':
      return composeEvents(view, theme, text);
    case 'fields':
      return composeFields(view, theme, text);
    case 'history':
      return composeHistory(view, theme, text);
    case 'iptables':
      return composeIptables(view, theme, text);
    case 'log':
      return composeLog(view, theme, text);
    case 'node':
      return composeNode(view, theme, text);
    case 'owners':
      return composeOwners(view, theme, text);
    case 'watchers':
      return composeWatchers(view, theme, text);
    case 'yaml':
      return composeYaml(view, theme, text);
    case 'machine':
      return composeMachine(view, width, theme, text);
    case 'raft':
      return composeRaft(view, theme, text);
  }
}
