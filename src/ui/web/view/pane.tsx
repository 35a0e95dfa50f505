/** The pane beside the shell: the scene, the views of the cluster and the editor, as tabs. */
import { type KeyboardEvent, useState } from 'react';
import type { Frame } from '../frame/frame.ts';
import type { Editing } from '../frame/messages.ts';
import { Blocks } from './blocks/blocks.tsx';
import { EditorSlot } from './editor-slot.tsx';
import { ClockView } from './parts/clock.tsx';
import { keepFocus } from './parts/controls.tsx';
import { useHost, useWords } from './parts/host.ts';
import { Icon, type IconName } from './parts/icons.tsx';
import { ClusterSheet } from './sheet.tsx';

interface PaneProps {
  readonly editing: Editing | undefined;
  readonly frame: Frame;
}

export function PaneView({ editing, frame: { clock, figure = [], pane, view } }: PaneProps) {
  const { act } = useHost();
  const words = useWords();
  const [isInEditor, setInEditor] = useEditorTab(editing && `${editing.id} ${editing.calls}`, pane?.tab);
  const shown = isInEditor ? 'editor' : (pane?.tab ?? 'scene');
  const isEmpty = !isInEditor && !view && figure.length === 0;
  if (!pane && !editing && isEmpty) return null;
  const hasTabs = editing !== undefined || (pane !== undefined && pane.tabs.length > 1);
  return (
    <section
      className="pane"
      aria-label={words.picture}
      data-tab={shown}
      data-open={isInEditor || view ? '' : undefined}
      data-empty={isEmpty || undefined}
    >
      <div className="pane-bar">
        {hasTabs && (
          <div role="tablist" onKeyDown={moveFocus}>
            {pane?.tabs.map(({ id, label }) => (
              <Tab
                key={id}
                id={id}
                label={label}
                isShown={id === shown}
                onSelect={() => {
                  setInEditor(false);
                  if (id !== pane.tab || id === 'why') act({ kind: 'paneTab', tab: id });
                }}
              />
            ))}
            {editing && (
              <Tab id="editor" label={editing.name} isShown={isInEditor} onSelect={() => setInEditor(true)} />
            )}
          </div>
        )}
        {clock && <ClockView clock={clock} />}
      </div>
      <div className="pane-content" {...(hasTabs && { role: 'tabpanel', 'aria-labelledby': `tab-${shown}` })}>
        {editing && <EditorSlot editing={editing} isHidden={!isInEditor} />}
        {!isInEditor && view && <ClusterSheet sheet={view} />}
        {!isInEditor && !view && (
          <div className="figure">
            <Blocks blocks={figure} />
          </div>
        )}
      </div>
    </section>
  );
}

/** The editor's tab is selected when a file opens or is asked for again, and gives way when the tutor opens another view. */
function useEditorTab(
  editor: string | undefined,
  tab: string | undefined,
): readonly [boolean, (isShown: boolean) => void] {
  const [seen, setSeen] = useState({ editor, tab, isShown: true });
  if (seen.editor !== editor || seen.tab !== tab) setSeen({ editor, tab, isShown: seen.editor !== editor });
  return [editor !== undefined && seen.isShown, (isShown) => setSeen({ editor, tab, isShown })];
}

interface TabProps {
  readonly id: IconName;
  readonly label: string;
  readonly isShown: boolean;
  readonly onSelect: () => void;
}

function Tab({ id, isShown, label, onSelect }: TabProps) {
  return (
    <button
      type="button"
      role="tab"
      id={`tab-${id}`}
      aria-selected={isShown}
      tabIndex={isShown ? 0 : -1}
      onMouseDown={keepFocus}
      onClick={onSelect}
    >
      <Icon name={id} />
      <span>{label}</span>
    </button>
  );
}

/** The arrows go from tab to tab, and Enter selects one. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const tabs = [...event.currentTarget.querySelectorAll('button')];
  tabs.at((tabs.findIndex((tab) => tab.matches(':focus')) + step) % tabs.length)?.focus();
}
