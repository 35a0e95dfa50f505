/** What the components get from the page around them. */
import { createContext, useContext } from 'react';
import type { Language } from '../../../../sim/lib/language.ts';
import type { PageAction } from '../../frame/controls.ts';
import type { Frame } from '../../frame/frame.ts';
import type { Editing, ToWorker } from '../../frame/messages.ts';
import type { Link } from '../../site/link.ts';
import { pageEditorWords } from '../../words/editor-words.ts';
import { pageWords } from '../../words/page-words.ts';
import { pageSceneWords } from '../../words/scene-words.ts';

export type PageDialog =
  | { readonly kind: 'import' | 'menu' }
  | { readonly kind: 'notice'; readonly text: string }
  | { readonly kind: 'stepLink'; readonly link: Link }
  | { readonly kind: 'link'; readonly address: string; readonly note?: string };

export interface PageState {
  readonly frame: Frame;
  /** Undefined in a static page, which cannot know. */
  readonly isEmbedded?: boolean;
  readonly hasStorageFailed?: boolean;
  /** The actions on the first page that the worker has not carried out yet, oldest first. */
  readonly pending?: readonly PageAction[];
  /** Stands in an embed until the next action. */
  readonly notice?: string | undefined;
  readonly dialog?: PageDialog | undefined;
  readonly editing?: Editing | undefined;
  /** Replaces the screen, for screen readers. */
  readonly plain?:
    | { readonly log: readonly { readonly key: number; readonly text: string }[]; readonly prompt: string }
    | undefined;
  readonly ended?: { readonly sentence: string; readonly details: string };
}

export interface Host {
  /** The address of the site, with its last slash; relative in a static page. */
  readonly root: string;
  act(action: PageAction): void;
  /** Whether the frame with this count shows the effect of every action so far. */
  hasAnswered(handled: number | undefined): boolean;
  send(message: ToWorker): void;
  ask(dialog: PageDialog | undefined): void;
  copy(text: string): void;
  /** Adds to the plain screen. */
  print(text: string): void;
  /** Switches between the full tutor and plain text. */
  switchScreen(): void;
}

const nothing = () => {};
export const staticHost: Host = {
  root: '',
  act: nothing,
  hasAnswered: () => false,
  send: nothing,
  ask: nothing,
  copy: nothing,
  print: nothing,
  switchScreen: nothing,
};

export const HostContext = createContext(staticHost);
export const LanguageContext = createContext<Language>('en');
/** Whether the commands and files in a text can be used now, and whether the shell waits for the editor. */
export const ShellContext = createContext<'absent' | 'editing' | 'ready'>('absent');

export const useHost = () => useContext(HostContext);
export const useLanguage = () => useContext(LanguageContext);
export const useWords = () => pageWords[useLanguage()];
export const useSceneWords = () => pageSceneWords[useLanguage()];
export const useEditorWords = () => pageEditorWords[useLanguage()];
export const useShell = () => useContext(ShellContext);
