/** Draws an object's YAML, owner tree and Events. */

import { storyOf } from '../../../../shell/why/then-and-now.ts';
import { formatMoment } from '../../../tutor/format-time.ts';
import { neutralise } from '../../../tutor/line.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { EventsTab } from '../../../tutor/xray/events.ts';
import type { OwnersTab } from '../../../tutor/xray/owners.ts';
import type { YamlTab } from '../../../tutor/xray/yaml.ts';
import type { Theme } from '../../theme.ts';
import { rows } from './rows.ts';
import type { TabLines } from './tab-lines.ts';

export function composeYaml({ text: yaml, retired = [] }: YamlTab, theme: Theme, text: Text): TabLines {
  const remarks = retired.map((each) => theme.state('warning', storyOf(each, text.why)));
  const lines = yaml.trimEnd().split('\n');
  return { lines: [...remarks, ...lines.map((line) => paintYaml(neutralise(line), theme))] };
}

/** Colours the keys of a YAML line. */
export function paintYaml(line: string, theme: Theme): string {
  const [, indent = '', key, rest = ''] = /^([\s-]*)([\w./-]+:)(.*)$/.exec(line) ?? [];
  return key === undefined ? line : `${indent}${theme.paint('accent', key)}${rest}`;
}

export function composeOwners({ nodes }: OwnersTab, theme: Theme, text: Text): TabLines {
  const out = rows();
  for (const { depth, id, kind, name, isSelf, unlisted, state } of nodes) {
    const branch = depth === 0 ? '' : `${'   '.repeat(depth - 1)}${theme.paint('dim', '╰─ ')}`;
    const label = isSelf ? theme.paint('bold', neutralise(name)) : neutralise(name);
    const word =
      id === '' ? theme.state('broken', text.xray.ownerGone) : state ? theme.state(state.health, state.word) : '';
    const here = isSelf ? theme.paint('accent', ` ◆ ${text.xray.thisOne}`) : '';
    out.add(`${branch}${theme.paint('dim', kind)} ${label}  ${word}${here}`, id === '' || isSelf ? undefined : id);
    if (unlisted > 0) out.add(`${'   '.repeat(depth)}${theme.paint('dim', text.cluster.more(unlisted))}`);
  }
  if (nodes.length === 1) out.add(theme.paint('dim', text.xray.alone));
  return out;
}

export function composeEvents({ events }: EventsTab, theme: Theme, text: Text): TabLines {
  if (events.length === 0) return { lines: [theme.paint('dim', text.xray.noEvents)] };
  const lines = events.flatMap(({ atUs, isWarning, reason, message, source, count }) => {
    const times = count > 1 ? ` ×${count}` : '';
    const head = isWarning ? theme.state('warning', reason) : theme.paint('bold', reason);
    return [
      `${theme.paint('dim', formatMoment(atUs))} ${head}${times}  ${theme.paint('dim', neutralise(source))}`,
      `    ${neutralise(message).replaceAll('\n', ' ')}`,
    ];
  });
  return { lines };
}
