/** The bottom of the editor: its keys, as nano shows them, and on a touch screen buttons for what its keyboard lacks. */
import { keepFocus } from '../parts/controls.tsx';
import { useEditorWords } from '../parts/host.ts';
import type { TextField } from './text-field.ts';

interface KeysProps {
  readonly field: TextField | undefined;
  readonly canApply: boolean;
  readonly tabMovesFocus: boolean;
}

export function KeysView({ canApply, field, tabMovesFocus }: KeysProps) {
  const words = useEditorWords();
  const { keys } = words;
  const tools = field?.tools;
  const named = [
    ['Ctrl-S', keys.save],
    ['Ctrl-Enter', canApply && keys.apply],
    ['Esc', keys.leave],
    ['Tab', tools && !tabMovesFocus && keys.indent],
    ['Ctrl-M', tools && (tabMovesFocus ? words.tabIndents : keys.tab)],
  ] as const;
  const buttons = [
    ['⇤', words.outdent, tools?.outdent],
    ['⇥', words.indent, tools?.indent ?? (() => field?.insert('  '))],
    ...[':', '-', '/', '"'].map((sign) => [sign, sign, () => field?.insert(sign)] as const),
    ['↶', words.undo, tools?.undo],
  ] as const;
  return (
    <>
      <p className="named-keys">
        {named.map(
          ([key, meaning]) =>
            meaning && (
              <span key={key}>
                <kbd>{key}</kbd> {meaning}
              </span>
            ),
        )}
      </p>
      <div className="keys">
        {buttons.map(
          ([sign, label, press]) =>
            press && (
              <button key={sign} type="button" aria-label={label} onMouseDown={keepFocus} onClick={press}>
                {sign}
              </button>
            ),
        )}
      </div>
    </>
  );
}
