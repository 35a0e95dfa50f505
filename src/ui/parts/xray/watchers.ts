/** Draws the clients of an API server with their watches. */
import { neutralise } from '../../../tutor/line.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { WatchersTab } from '../../../tutor/xray/watchers.ts';
import type { Theme } from '../../theme.ts';
import { rows } from './rows.ts';
import type { TabLines } from './tab-lines.ts';

export function composeWatchers({ listeners, revision }: WatchersTab, theme: Theme, text: Text): TabLines {
  const words = text.xray.watchers;
  const out = rows();
  if (listeners.length === 0) out.add(theme.paint('dim', words.none));
  for (const { name, opens, watches } of listeners) {
    out.add(
      `${theme.paint('bold', neutralise(name))}  ${theme.paint('dim', words.watches(watches.length))}`,
      opens === '' ? undefined : opens,
    );
    const all = watches.map(({ what, told }) => `${neutralise(what)} ${theme.paint('dim', String(told))}`);
    out.add(`   ${all.join(theme.paint('dim', ' · '))}`);
  }
  return { ...out, head: [theme.paint('dim', words.head(revision))] };
}
