/** The tutor's dialogs: search, help, glossary and menus. */

import { paletteRows } from '../../tutor/app/views/palette.ts';
import { referenceOf } from '../../tutor/app/views/reference.ts';
import type { Window } from '../../tutor/core/screens.ts';
import { menuRows, menuTitle } from '../../tutor/modes/sandbox/menu.ts';
import type { InputLine } from '../../tutor/prompt/find.ts';
import { capitalized } from '../../words/capitalized.ts';
import type { Card } from '../frame/controls.ts';
import type { Sheet } from '../frame/frame.ts';
import { definitions, element } from '../frame/rich.ts';
import { pageWords } from '../words/page-words.ts';
import { pageKeymap } from './keys.ts';
import { filterField, type PageModel } from './parts.ts';

const maxMatches = 30;

export function sheetOf(model: PageModel): Sheet | undefined {
  const { overlay, state, window } = model;
  const { asking } = state.find;
  if (asking?.kind === 'palette') return paletteSheet(model, asking);
  if (asking?.kind === 'name') return nameSheet(model, asking);
  if (window) return windowSheet(model, window);
  return overlay === 'menu' ? menuSheet(model) : undefined;
}

function paletteSheet(model: PageModel, asking: InputLine): Sheet {
  const { find, keys } = model.text;
  const rows = paletteRows(model, asking, pageKeymap);
  const cards = rows
    .slice(0, maxMatches)
    .map(({ action, label, remark }, index) => ({ label, remark, action, isPrimary: index === 0 }));
  return {
    id: 'palette',
    title: find.palette,
    remark: find.found(rows.length),
    field: { label: capitalized(keys.search), value: asking.editor.line, wantsFocus: true },
    blocks: [{ kind: 'rows', cards }],
  };
}

function nameSheet({ state, text: { sandbox } }: PageModel, { editor: { line } }: InputLine): Sheet {
  return {
    id: 'name',
    title: sandbox.save,
    field: { label: sandbox.name, value: line, wantsFocus: true },
    buttons: [{ label: pageWords[state.language].save, action: { kind: 'submit' }, isPrimary: true }],
    blocks: [],
  };
}

function windowSheet(model: PageModel, window: Window): Sheet {
  const { browserKeys, inBrowser } = pageWords[model.state.language];
  const { none, offer, sections, title } = referenceOf(model, pageKeymap, [[inBrowser, browserKeys]]);
  const content = sections.flatMap(([heading, entries]) => [element('h3', heading), definitions(entries)]);
  return {
    id: window,
    title,
    buttons: offer
      ? [{ label: capitalized(model.text.keys.fullHelp), action: { kind: 'command', command: 'fullHelp' } }]
      : [],
    field: filterField(model),
    blocks: [{ kind: 'text', text: content.length > 0 ? content : [none] }],
  };
}

function menuSheet(model: PageModel): Sheet {
  const { cluster, state, text } = model;
  const { kind, path } = state.menu;
  const cards = menuRows(model).map(
    ({ about, label }, index): Card => ({
      label,
      about,
      action: { kind: 'row', list: 'menu', index },
    }),
  );
  return {
    id: `menu ${kind} ${path}`,
    title: menuTitle(model),
    remark: (kind === 'faults' && path.length > 0 && text.sandbox.asks[cluster.faults.next(path).asks]) || '',
    field: filterField(model),
    blocks: [{ kind: 'cards', cards }],
  };
}
