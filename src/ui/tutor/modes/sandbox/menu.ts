/** The two sandbox menus: faults to inject, and actions for the whole cluster. */

import { formatTime } from '../../../words/format-time.ts';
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
}

export type MenuChoice =
  /** The next word of a fault command. */
  | { readonly kind: 'word'; readonly word: string }
  /** A command for the shell; `isWhole` is false if the user must complete it. */
  | { readonly kind: 'command'; readonly line: string; readonly isWhole: boolean }
  | { readonly kind: 'cluster'; readonly name: (typeof clusterNames)[number] }
  | { readonly kind: 'open'; readonly path: string }
  | { readonly kind: 'demo' | 'save' | 'share' | 'website' };

export interface MenuRow {
  readonly label: string;
  readonly about: string;
  readonly choice: MenuChoice;
}

const clusterNames = ['single', 'small', 'ha', 'big', 'lab', 'bare', 'cloud', 'pair'] as const;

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

function sandboxRows({ state, cluster, savedMoments }: MenuModel): readonly MenuRow[] {
  const sandbox = sandboxWords[state.language];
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
    ...savedMoments().map(
      ({ name, path }): MenuRow => ({ label: `${sandbox.open} ${name}`, about: path, choice: { kind: 'open', path } }),
    ),
  ];
}
