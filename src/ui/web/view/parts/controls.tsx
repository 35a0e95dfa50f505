/** Buttons, links and fields, which send their actions to the tutor. */

import { type MouseEvent, type ReactNode, useEffect, useRef } from 'react';
import type { LessonOffer } from '../../../words/offer.ts';
import type { Button, Field, PageAction } from '../../frame/controls.ts';
import { addressOf, linkToLesson } from '../../site/link.ts';
import { withWholeFlags } from './flags.tsx';
import { useHost, useLanguage } from './host.ts';
import { Icon, type IconName } from './icons.tsx';

interface ControlProps {
  readonly action: PageAction;
  readonly className?: string | undefined;
  readonly isCurrent?: boolean | undefined;
  readonly isDisabled?: boolean | undefined;
  /** Only for a link. */
  readonly isInNewTab?: boolean | undefined;
  readonly children: ReactNode;
}

export function Control({ action, children, className, isCurrent, isDisabled, isInNewTab }: ControlProps) {
  const { act, root } = useHost();
  if (action.kind === 'open')
    return (
      <a
        className={className}
        href={root + addressOf(action.link)}
        target={isInNewTab ? '_blank' : undefined}
        onClick={(event) => !isInNewTab && isPlainClick(event) && act(action)}
      >
        {children}
      </a>
    );
  return (
    <button
      type="button"
      className={className}
      aria-current={isCurrent}
      aria-disabled={isDisabled || undefined}
      onMouseDown={keepFocus}
      // The button that confirms may appear under the pointer in the middle of a double click.
      onClick={({ detail }) => isDisabled || (action.kind === 'confirm' && detail > 1) || act(action)}
    >
      {children}
    </button>
  );
}

/** A lesson or a series of exercises has an address, so its offer is a link. */
export function LessonLink({ action, ...rest }: Omit<ControlProps, 'action'> & Pick<LessonOffer, 'action'>) {
  return <Control {...rest} action={{ kind: 'open', link: linkToLesson(action.id, useLanguage()) }} />;
}

export function IconButton({ action, icon, label }: Button & { readonly icon: IconName }) {
  return (
    <Control className="icon-button" action={action}>
      <Icon name={icon} />
      {label}
    </Control>
  );
}

/** After a click, keys still go to the prompt or the talk, and a phone's keyboard stays as it is. */
export function keepFocus(event: MouseEvent): void {
  event.preventDefault();
}

/** Takes over a click on a link, unless it asks for another tab or window. */
export function isPlainClick(event: MouseEvent): boolean {
  if (event.ctrlKey || event.metaKey || event.shiftKey) return false;
  event.preventDefault();
  return true;
}

export function Buttons({
  buttons = [],
  areDisabled,
  areTabs,
  children,
}: {
  readonly buttons: readonly Button[] | undefined;
  readonly areDisabled?: boolean;
  readonly areTabs?: boolean;
  readonly children?: ReactNode;
}) {
  if (buttons.length === 0 && !children) return null;
  return (
    <div className={areTabs ? 'buttons tabs' : 'buttons'}>
      {buttons.map(({ action, isPrimary, label }, index) => (
        // The main button keeps the focus while its neighbours come and go, but does not pass it to a button that confirms.
        <Control
          key={action.kind === 'confirm' ? 'confirm' : isPrimary && !areTabs ? 'main' : index}
          className={isPrimary ? 'button primary' : 'button'}
          action={action}
          isCurrent={areTabs && isPrimary}
          isDisabled={areDisabled}
        >
          <span>{withWholeFlags(label)}</span>
        </Control>
      ))}
      {children}
    </div>
  );
}

export function FieldView({ label, value, wantsFocus }: Field) {
  const { act } = useHost();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (input.current && document.activeElement !== input.current) input.current.value = value;
  }, [value]);
  useEffect(() => {
    if (wantsFocus) input.current?.focus();
  }, [wantsFocus]);
  return (
    <input
      ref={input}
      className="field"
      aria-label={label}
      placeholder={label}
      autoCapitalize="off"
      spellCheck={false}
      onChange={({ target }) => act({ kind: 'field', text: target.value })}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== 'Escape') return;
        event.preventDefault();
        if (event.key === 'Escape') event.currentTarget.value = '';
        act({ kind: event.key === 'Enter' ? 'submit' : 'close' });
      }}
    />
  );
}
