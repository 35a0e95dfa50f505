/** The two sandbox menus: faults to inject, and actions for the whole cluster. */

import { formatDate, formatTime } from '../../../words/format-time.ts';
import { holds } from '../../../words/matching.ts';
import type { CommonModel, CommonState } from '../../core/common-state.ts';
import type { MenuKind } from '../../core/screens.ts';
import type { PromptState } from '../../prompt/prompt-state.ts';
import type { SavedMoment } from '../../saving/clusters/sandbox-files.ts';
import { sandboxWords } from './words.ts';

export interface MenuState {
  readonly kind: MenuKind;
  /** The choices so far, such as `['cut', 'node-1']`. */
  readonly path: readonly string[];
  readonly row: number;
}

export interface MenuEvents {
  'menu.navigated': { path: readonly string[] };
}

export interface MenuModel extends CommonModel {
  readonly state: CommonState & PromptState & { readonly menu: MenuState };
  /** @returns the clusters saved in the sandbox */
  savedMoments(): readonly SavedMoment[];
  /** @returns the file of the sandbox's cluster */
  sandboxPath(): string | undefined;
}

export type MenuChoice =
  /** The next word of a fault command. */
  | { readonly kind: 'word'; readonly word: string }
  /** A command for the shell; `isWhole` is false if the user must complete it. */
  | { readonly kind: 'command'; readonly line: string; readonly isWhole: boolean }
  | { readonly kind: 'cluster'; readonly name: (typeof clusterNames)[number] }
  | { readonly kind: 'delete' | 'open'; readonly path: string }
  /** Another page of the sandbox's menu. */
  | { readonly kind: 'page'; readonly path: readonly string[] }
  | { readonly kind: 'demo' | 'save' | 'share' | 'website' };

export interface MenuRow {
  readonly label: string;
  readonly about: string;
  readonly choice: MenuChoice;
}

export const clusterNames = ['single', 'small', 'ha', 'big', 'lab', 'bare', 'cloud', 'pair'] as const;

export function menuRows(model: MenuModel): readonly MenuRow[] {
  const { filters } = model.state.find;
  const rows = model.state.menu.kind === 'faults' ? faultRows(model) : sandboxRows(model);
  return rows.filter(({ label, about }) => holds(`${label} ${about}`, filters.menu ?? ''));
}

function faultRows({ state, cluster }: MenuModel): readonly MenuRow[] {
  const { path } = state.menu;
  const { asks, words } = cluster.faults.next(path);
  if (path.length > 0) return words.map((word) => ({ label: word, about: '', choice: { kind: 'word', word } }));
  const sandbox = sandboxWords[state.language];
  const broken = cluster.faults.broken();
  const heal = (which: string, label: string): MenuRow => ({
    label: `${sandbox.heal} ${label}`,
    about: sandbox.healAbout,
    choice: { kind: 'command', line: `fault heal ${which}`, isWhole: true },
  });
  return [
    ...broken.map(({ number, name }) => heal(String(number), name)),
    ...(broken.length > 1 ? [heal('all', sandbox.everything)] : []),
    ...(asks === 'KIND' ? words : []).map(
      (word): MenuRow => ({
        label: word,
        about: cluster.faults.about(word, state.language),
        choice: { kind: 'word', word },
      }),
    ),
  ];
}

function sandboxRows({ state, cluster, sandboxPath, savedMoments }: MenuModel): readonly MenuRow[] {
  const sandbox = sandboxWords[state.language];
  const saved = savedMoments();
  // The open cluster would be saved again at once.
  const others = saved.filter(({ path }) => path !== sandboxPath());
  const dateOf = ({ changedAtMs }: SavedMoment) => formatDate(changedAtMs, state.language);
  const [page, chosen] = state.menu.path;
  const toDelete = others.find(({ name }) => name === chosen);
  if (toDelete)
    return [
      { label: sandbox.deleteNo, about: '', choice: { kind: 'page', path: [] } },
      {
        label: sandbox.deleteYes(toDelete.name),
        about: dateOf(toDelete),
        choice: { kind: 'delete', path: toDelete.path },
      },
    ];
  if (page !== undefined)
    return others.map((each) => ({
      label: each.name,
      about: dateOf(each),
      choice: { kind: 'page', path: [page, each.name] },
    }));
  const time = formatTime(cluster.clock().atUs, false);
  return [
    { label: sandbox.save, about: sandbox.saveAbout(time), choice: { kind: 'save' } },
    { label: sandbox.share, about: sandbox.shareAbout, choice: { kind: 'share' } },
    { label: sandbox.demo, about: sandbox.demoAbout, choice: { kind: 'demo' } },
    ...clusterNames.map(
      (name): MenuRow => ({
        label: `${sandbox.newCluster} ${name}`,
        about: sandbox.clusters[name],
        choice: { kind: 'cluster', name },
      }),
    ),
    { label: `${sandbox.newCluster} ${sandbox.website}`, about: sandbox.websiteAbout, choice: { kind: 'website' } },
    ...saved.map(
      (each): MenuRow => ({
        label: `${sandbox.open} ${each.name}`,
        about: others.includes(each) ? dateOf(each) : `${dateOf(each)} · ${sandbox.thisOne}`,
        choice: { kind: 'open', path: each.path },
      }),
    ),
    ...(others.length > 0
      ? [
          {
            label: sandbox.delete,
            about: sandbox.deleteAbout,
            choice: { kind: 'page', path: [sandbox.delete] },
          } as const,
        ]
      : []),
  ];
}

export function menuTitle({ state }: MenuModel): string {
  const { faultMenu, title } = sandboxWords[state.language];
  return [state.menu.kind === 'faults' ? faultMenu : title, ...state.menu.path].join(' ▸ ');
}
