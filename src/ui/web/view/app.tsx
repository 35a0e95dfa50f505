/** The root component: the header, the screen of the frame, and the dialogs above it. */
import { useEffect } from 'react';
import type { Frame } from '../frame/frame.ts';
import { titleOf } from '../frame/title.ts';
import { PageDialogView } from './dialogs.tsx';
import { EditorSlot } from './editor-slot.tsx';
import { Footer, Header } from './header.tsx';
import { HomeView } from './home.tsx';
import { PagerDialog } from './pager/pager.tsx';
import { Control } from './parts/controls.tsx';
import { LanguageContext, type PageState, useWords } from './parts/host.ts';
import { PlainView } from './plain.tsx';
import { ClusterDialog, PageView, SheetDialog } from './sheet.tsx';
import { TalkView } from './talk.tsx';
import { WorkView } from './work.tsx';

export function App(state: PageState) {
  const { dialog, editing, ended, notice, plain } = state;
  const { language, room, tools } = state.frame;
  const frame: Frame = ended || plain ? { language, room } : state.frame;
  const { clock, confirm, page, sheet, talk, work } = frame;
  const status = notice ?? frame.status;
  // The style sheet knows the height of an embed before the worker does.
  const mayGlance = frame.handled === undefined ? work !== undefined : frame.glance !== undefined;
  const view = (work ?? talk?.speaker) ? undefined : frame.view;
  // A phone hides the shell beside the editor, and a low embed has none.
  const isSaidInShell = work !== undefined && !editing && !mayGlance;
  const title = titleOf(frame);
  const fillsWindow = Boolean(work ?? talk ?? plain);
  useEffect(() => {
    document.title = `${title} · k8s-descompuesto`;
    document.documentElement.lang = language;
  }, [title, language]);
  return (
    <LanguageContext value={language}>
      <div
        className={fillsWindow ? 'app fills' : 'app'}
        data-screen={talk ? 'talk' : work?.screen}
        data-glance={mayGlance || undefined}
      >
        {!talk?.speaker && <Header {...state} frame={frame} />}
        <Screen {...state} frame={frame} notice={isSaidInShell && !sheet ? status : undefined} />
        {editing && !work && <EditorSlot editing={editing} />}
        {(frame.home ?? page) && <Footer language={language} />}
        <p className="status" role="status">
          {!sheet && !view && !isSaidInShell && status}
          {!sheet && !view && confirm && (
            <Control className="button" action={confirm.action}>
              {confirm.label}
            </Control>
          )}
        </p>
        {view && !sheet && <ClusterDialog sheet={view} clock={clock} status={status} />}
        {frame.pager && <PagerDialog pager={frame.pager} />}
        {sheet && <SheetDialog sheet={sheet} status={status} />}
        {dialog && <PageDialogView key={dialog.kind} dialog={dialog} tools={tools} state={state} />}
      </div>
    </LanguageContext>
  );
}

function Screen({ editing, ended, frame, isEmbedded, notice, pending, plain }: PageState) {
  const words = useWords();
  if (ended)
    return (
      <main className="page">
        <div role="alert">
          <h1>{ended.sentence}</h1>
          <pre>{ended.details}</pre>
        </div>
        <button type="button" className="button primary" onClick={() => location.reload()}>
          {words.again}
        </button>
      </main>
    );
  // A course page keeps its focus and scroll position.
  if (plain) return <PlainView {...plain} takesFocus={isEmbedded === false} />;
  if (frame.work)
    return (
      <WorkView editing={editing} frame={frame} work={frame.work} notice={notice} takesFocus={isEmbedded === false} />
    );
  if (frame.talk) return <TalkView frame={frame} talk={frame.talk} />;
  if (frame.page) return <PageView key={frame.page.id} sheet={frame.page} />;
  return frame.home ? <HomeView home={frame.home} pending={pending} isEmbedded={isEmbedded} /> : <main />;
}
