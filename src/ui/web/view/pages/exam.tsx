/** The blocks of a practice exam's pages, and the numbered tasks that its header has too. */
import { useEffect, useRef } from 'react';
import type { Button, PageAction } from '../../frame/controls.ts';
import type { Bars, BlockOf, Chip } from '../../frame/page-blocks.ts';
import { Control, keepFocus } from '../controls.tsx';
import { useHost } from '../host.ts';
import { rich } from '../text.tsx';
import { Icon } from './icon.tsx';

const signs: Partial<Record<Chip['state'], string>> = { good: '✓', warning: '◐', broken: '✗' };

export function ExamPlan({ begin, certificates, summary, tasks, time, warning, weights }: BlockOf<'examPlan'>) {
  const { act } = useHost();
  const stepper = ({ action, label }: Button, sign: string) => (
    <button type="button" className="button" aria-label={label} onMouseDown={keepFocus} onClick={() => act(action)}>
      {sign}
    </button>
  );
  return (
    <div className="halves">
      <div className="exam-plan">
        <p className="hidden" role="status">
          {summary}
        </p>
        <div className="two-way" role="group" aria-label={certificates.label}>
          {certificates.choices.map(({ action, isPrimary, label }) => (
            <button
              key={label}
              type="button"
              aria-pressed={isPrimary}
              onMouseDown={keepFocus}
              onClick={() => isPrimary || act(action)}
            >
              {label}
            </button>
          ))}
        </div>
        <p className="remark">{certificates.name}</p>
        <dl>
          <dt>{tasks.label}</dt>
          <dd>
            {stepper(tasks.fewer, '−')}
            <b>{tasks.value}</b>
            {stepper(tasks.more, '+')}
          </dd>
          <dt>{time.label}</dt>
          <dd>
            <b>{time.value}</b>
          </dd>
        </dl>
        <Control className="button primary" action={begin.action}>
          {begin.label}
        </Control>
        <p className="remark">{warning}</p>
      </div>
      <BarList {...weights} />
    </div>
  );
}

export function Score({ domains, mark, needed, percent, remark, verdict }: BlockOf<'score'>) {
  useTopOfPage();
  return (
    <div className="halves">
      <div className={percent >= needed ? 'score good' : 'score warning'}>
        <b>{percent} %</b>
        <strong>
          {percent >= needed ? '✓' : '▲'} {verdict}
        </strong>
        <svg role="img" aria-label={`${percent} %, ${mark}`}>
          <rect className="whole" y={6} width="100%" height={20} rx={10} />
          <rect y={6} width={`${percent}%`} height={20} rx={10} />
          <line x1={`${needed}%`} x2={`${needed}%`} y1={0} y2={32} />
          <text x={`${needed}%`} y={49}>
            {mark}
          </text>
        </svg>
        <p className="remark">{remark}</p>
      </div>
      <BarList {...domains} />
    </div>
  );
}

/** The pages of a result have one address, so the browser does not scroll by itself. */
function useTopOfPage(): void {
  useEffect(() => void scrollTo(0, 0), []);
}

export function BarList({ bars, full, needed, title }: Bars) {
  return (
    <section className="bars">
      <h2>{title}</h2>
      <ul>
        {bars.map(({ name, percent }) => (
          <li key={name} className={needed === undefined ? 'working' : percent >= needed ? 'good' : 'warning'}>
            <span>{name}</span>
            <b>{percent} %</b>
            <svg aria-hidden="true">
              {full === 100 && <rect className="whole" y={3} width="100%" height={8} rx={4} />}
              <rect y={3} width={`${(100 * percent) / full}%`} height={8} rx={4} />
              {needed !== undefined && <line x1={`${needed}%`} x2={`${needed}%`} y1={0} y2={14} />}
            </svg>
          </li>
        ))}
      </ul>
    </section>
  );
}

export function GradedTasks({ tasks, title }: BlockOf<'gradedTasks'>) {
  return (
    <section className="graded">
      <h2>{title}</h2>
      <ol>
        {tasks.map(({ action, domain, lesson, number, outcome, points, title: name }) => (
          <li key={number} className={outcome}>
            <Control action={action}>
              <span className="task-chip">
                {number}
                <i aria-hidden="true">{signs[outcome]}</i>
              </span>
              <span>
                <strong>{name}</strong>
                <small>{domain}</small>
              </span>
              <b>{points}</b>
            </Control>
            {lesson && <Control action={lesson.action}>{lesson.label}</Control>}
          </li>
        ))}
      </ol>
    </section>
  );
}

export function ResultChips({ back, chips, label }: BlockOf<'chips'>) {
  useTopOfPage();
  return (
    <div className="result-chips">
      <Control className="button" action={back.action}>
        ‹ {back.label}
      </Control>
      <Chips chips={chips} label={label} actionOf={(number) => ({ kind: 'examPage', index: number })} />
    </div>
  );
}

interface ChipsProps {
  readonly label: string;
  readonly chips: readonly Chip[];
  readonly actionOf: (number: number) => PageAction;
}

export function Chips({ actionOf, chips, label }: ChipsProps) {
  const { act } = useHost();
  const row = useRef<HTMLDivElement>(null);
  const current = chips.findIndex(({ isCurrent }) => isCurrent);
  useEffect(() => {
    row.current?.children[current]?.scrollIntoView({ block: 'nearest', inline: 'center' });
  }, [current]);
  return (
    <div ref={row} className="task-chips" role="group" aria-label={label}>
      {chips.map(({ isCurrent, label: name, number, state }) => (
        <button
          key={number}
          type="button"
          className={state}
          title={name}
          aria-label={name}
          aria-current={isCurrent}
          onMouseDown={keepFocus}
          onClick={() => act(actionOf(number))}
        >
          <span className="task-chip">
            {number}
            {state === 'flagged' ? (
              <i>
                <Icon name="goal" />
              </i>
            ) : (
              signs[state] && <i aria-hidden="true">{signs[state]}</i>
            )}
          </span>
        </button>
      ))}
    </div>
  );
}

export function Parts({ parts, situation }: BlockOf<'parts'>) {
  return (
    <div className="prose task-parts">
      {rich(situation)}
      <ul>
        {parts.map(({ isMet, text }, index) => (
          <li key={index} className={isMet ? 'good' : 'broken'}>
            <b>{isMet ? '✓' : '✗'}</b> <span>{rich(text)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
