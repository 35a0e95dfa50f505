/** A sheet as a page of its own, as a dialog, and as a view of the cluster. */
import { memo, type ReactNode, useLayoutEffect, useRef } from 'react';
import type { Clock, Sheet } from '../frame/frame.ts';
import { Blocks } from './blocks/blocks.tsx';
import { ClockView } from './parts/clock.tsx';
import { Buttons, Control, FieldView } from './parts/controls.tsx';
import { useHost, useWords } from './parts/host.ts';

export const PageView = memo(function PageView({ sheet }: { readonly sheet: Sheet }) {
  const title = useRef<HTMLHeadingElement>(null);
  // A screen reader then reads the new page, as it would after a real navigation.
  useLayoutEffect(() => {
    if (document.hasFocus() && document.activeElement?.tagName !== 'INPUT')
      title.current?.focus({ preventScroll: true });
  }, []);
  return (
    <main className="page" data-id={sheet.id}>
      {sheet.back && (
        <Control className="way-back" action={sheet.back.action}>
          ‹ {sheet.back.label}
        </Control>
      )}
      <h1 ref={title} tabIndex={-1}>
        {sheet.title}
      </h1>
      {sheet.remark && <p className="remark">{sheet.remark}</p>}
      <Toolbar {...sheet} />
      <Blocks blocks={sheet.blocks} />
    </main>
  );
});

export function SheetDialog({ sheet, status }: { readonly sheet: Sheet; readonly status: string | undefined }) {
  const { act } = useHost();
  return (
    <Dialog className="sheet" title={sheet.title} remark={sheet.remark} onClose={() => act({ kind: 'close' })}>
      <Toolbar key={sheet.id} {...sheet} />
      <div key={`${sheet.id} content`} className="content" tabIndex={0}>
        <Blocks blocks={sheet.blocks} />
      </div>
      <p className="status" role="status">
        {status}
      </p>
    </Dialog>
  );
}

/** @param props.children  replaces the title */
export const ClusterSheet = memo(function ClusterSheet({
  children,
  sheet,
}: {
  readonly children?: ReactNode;
  readonly sheet: Sheet;
}) {
  const { blocks, buttons, field, id, remark, startsAtEnd, tabs, title } = sheet;
  const content = useRef<HTMLDivElement>(null);
  /** False once the learner has scrolled up. */
  const isAtEnd = useRef(true);
  useLayoutEffect(() => {
    isAtEnd.current = true;
    if (id) content.current?.scrollTo(0, 0);
  }, [id]);
  useLayoutEffect(() => {
    if (startsAtEnd && isAtEnd.current && content.current) content.current.scrollTop = content.current.scrollHeight;
  });
  return (
    <div className="view">
      <div className="view-head">
        {children ?? (
          <div className="title">
            <h2>{title}</h2>
            {remark && <p>{remark}</p>}
          </div>
        )}
        <Buttons buttons={buttons} />
        {field && <FieldView {...field} />}
      </div>
      <Buttons buttons={tabs} areTabs />
      <div
        ref={content}
        className="content"
        tabIndex={0}
        onScroll={({ currentTarget: { clientHeight, scrollHeight, scrollTop } }) => {
          isAtEnd.current = scrollHeight - scrollTop - clientHeight < 24;
        }}
      >
        <Blocks key={id} blocks={blocks} />
      </div>
    </div>
  );
});

interface ClusterDialogProps {
  readonly sheet: Sheet;
  readonly clock: Clock | undefined;
  readonly status: string | undefined;
}

/** For the screens that have no pane, such as the first page. */
export function ClusterDialog({ clock, sheet, status }: ClusterDialogProps) {
  const { act } = useHost();
  return (
    <Dialog className="sheet" title={sheet.title} remark={sheet.remark} onClose={() => act({ kind: 'close' })}>
      <ClusterSheet sheet={sheet}>{clock && <ClockView clock={clock} />}</ClusterSheet>
      <p className="status" role="status">
        {status}
      </p>
    </Dialog>
  );
}

function Toolbar({ buttons, field, tabs }: Sheet) {
  return (
    <>
      <Buttons buttons={tabs} areTabs />
      <div className="toolbar">
        {field && <FieldView {...field} />}
        <Buttons buttons={buttons} />
      </div>
    </>
  );
}

interface DialogProps {
  readonly className?: string;
  readonly title: string;
  readonly remark?: string | undefined;
  /** Called on Esc and a phone's Back too. The dialog stays until it is no longer drawn. */
  readonly onClose: () => void;
  readonly children?: ReactNode;
}

/** Closing returns the focus to where it was. Chromium may not return the caret with it, and a field without one ignores typing. */
function closeDialog(dialog: HTMLDialogElement | null): void {
  dialog?.close();
  const field = document.activeElement;
  if (!(field instanceof HTMLTextAreaElement || field instanceof HTMLInputElement)) return;
  field.blur();
  field.focus({ preventScroll: true });
}

export function Dialog({ children, className, onClose, remark, title }: DialogProps) {
  const words = useWords();
  const dialog = useRef<HTMLDialogElement>(null);
  // Browsers close a dialog on the second Esc even if the page objects, so it is opened again.
  useLayoutEffect(() => {
    if (dialog.current?.open !== false) return;
    dialog.current.showModal();
    dialog.current.querySelector<HTMLElement>('textarea, .content, .menu .button')?.focus();
  });
  useLayoutEffect(() => () => closeDialog(dialog.current), []);
  return (
    <dialog
      ref={dialog}
      className={className}
      aria-label={title}
      onCancel={(event) => {
        // The field for a file has such an event too.
        if (event.target !== event.currentTarget) return;
        event.preventDefault();
        onClose();
      }}
    >
      <div className="bar">
        <div className="title">
          <h2>{title}</h2>
          {remark && <p>{remark}</p>}
        </div>
        <button type="button" onClick={onClose}>
          {words.close}
        </button>
      </div>
      {children}
    </dialog>
  );
}
