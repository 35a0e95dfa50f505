/** The page's menu: the tutor's items and the page's own, in three groups. The rare ones are folded. */
import { type ReactNode, useMemo } from 'react';
import type { MenuGroup, Tool } from '../frame/controls.ts';
import { addressOf, docsAddress } from '../site/link.ts';
import { Icon } from './pages/icon.tsx';
import { Control } from './parts/controls.tsx';
import { type Host, HostContext, type PageState, useHost, useWords } from './parts/host.ts';
import { Dialog } from './sheet.tsx';

export interface MenuProps {
  readonly tools: readonly Tool[] | undefined;
  readonly state: PageState;
}

export function Menu({ state: { frame, isEmbedded, plain }, tools = [] }: MenuProps) {
  const host = useHost();
  const { act, ask, root, send, switchScreen } = host;
  const words = useWords();
  const closing = useMemo(
    (): Host => ({
      ...host,
      act(action) {
        host.ask(undefined);
        host.act(action);
      },
    }),
    [host],
  );
  const { language: lang, stepLink } = frame;
  const item = (label: string, choose: () => void, icon = '') => (
    <button
      type="button"
      className="button"
      onClick={() => {
        ask(undefined);
        choose();
      }}
    >
      <Icon name={icon} />
      {label}
    </button>
  );
  const openNotes = () => open(root + addressOf({ view: 'notes', lang }), 'notes', 'popup,width=760,height=720');
  const hasLinks = !isEmbedded && !plain;
  const links = (['lessons', 'sandbox'] as const).map(
    (view): Tool => ({ group: 'site', name: view, label: words[view], action: { kind: 'open', link: { view, lang } } }),
  );
  const all = [...tools, ...(hasLinks ? links : [])];
  const toolsIn = (wanted: MenuGroup) =>
    all
      .filter(({ group }) => group === wanted)
      .map(({ action, label, name }) => (
        <Control key={label} className="button" action={action}>
          {wanted !== 'more' && <Icon name={name} />}
          {label}
        </Control>
      ));
  const [task, cluster] = [toolsIn('task'), toolsIn('cluster')];
  const screen = frame.place?.present ? 'talk' : frame.work?.screen === 'exam' ? 'exam' : 'lesson';
  // An exam's clusters cannot be shared. A task that is opened from the result can.
  const hasMoment = frame.place?.view !== 'exam' || frame.work?.screen === 'lesson';
  return (
    <Dialog className="menu" title={words.menu} onClose={() => ask(undefined)}>
      <HostContext value={closing}>
        <div className="groups">
          {task.length > 0 && (
            <Group title={words.groups[screen]}>
              {task}
              {tools.some(({ name }) => name === 'try') &&
                item(words.folder.download, () => send({ type: 'exportProject' }), 'download')}
              {frame.place?.present && item(words.speakerNotes, openNotes, 'docs')}
            </Group>
          )}
          {cluster.length > 0 && <Group title={words.groups.cluster}>{cluster}</Group>}
          {!plain && (
            <Group title={words.groups.site}>
              {toolsIn('site')}
              {hasLinks && (
                <a className="button" href={root + docsAddress(lang)}>
                  <Icon name="docs" />
                  {words.docs}
                </a>
              )}
              {item(words.otherLanguage, () => act({ kind: 'command', command: 'language' }), 'language')}
            </Group>
          )}
        </div>
        {/* Without a cluster on the screen, the menu has room for everything. */}
        <details open={task.length + cluster.length === 0}>
          <summary>{words.groups.more}</summary>
          <div className="items">
            {!isEmbedded && (
              <>
                {stepLink && item(words.stepLink.title, () => ask({ kind: 'stepLink', link: stepLink }))}
                {hasMoment && item(words.copyLink, () => send({ type: 'shareMoment' }))}
                {hasMoment && item(words.exportMoment, () => send({ type: 'exportMoment' }))}
                {item(words.exportProgress, () => send({ type: 'exportProgress' }))}
                {item(words.import, () => ask({ kind: 'import' }))}
              </>
            )}
            {item(plain ? words.fullScreenTutor : words.reader, switchScreen)}
            {document.fullscreenEnabled && item(words.fullScreen, enterFullScreen)}
            {toolsIn('more')}
          </div>
          <p className="remark">{words.privacy}</p>
        </details>
      </HostContext>
    </Dialog>
  );
}

function Group({ children, title }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section>
      <h3>{title}</h3>
      <div className="items">{children}</div>
    </section>
  );
}

/** In full screen, Chromium lets a page have Ctrl-W and Esc. */
function enterFullScreen(): void {
  const { keyboard } = navigator as { keyboard?: { lock(): Promise<void> } };
  document.documentElement
    .requestFullscreen()
    .then(() => keyboard?.lock())
    .catch(() => {});
}
