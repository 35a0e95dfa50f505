/** Draws the blocks of a practice exam's pages, and the numbered tasks, which the header also has. */
import { useEffect, useRef } from 'react';
import type { Bars, TaskChip } from '../../../tutor/modes/exam/page-blocks.ts';
import type { Offer } from '../../../words/offer.ts';
import type { BlockOf } from '../../frame/page-blocks.ts';
import { Control, keepFocus, LessonLink } from '../parts/controls.tsx';
import { useHost } from '../parts/host.ts';
import { rich } from '../parts/text.tsx';
import { Icon } from './icon.tsx';

export function ExamPlan({
  begin,
  certificates,
  domains,
  summary,
  tasks,
  time,
  warning,
  weights,
}: BlockOf<'examPlan'>) {
  const { act } = useHost();
  const stepper = ({ action, label }: Offer, sign: string) => (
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
        <select
          aria-label={domains.label}
          value={domains.choices.findIndex(({ isPrimary }) => isPrimary)}
          onChange={({ target }) => act(domains.choices[Number(target.value)]!.action)}
        >
          {domains.choices.map(({ label }, index) => (
            <option key={label} value={index}>
              {label}
            </option>
          ))}
        </select>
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
        <Control className={begin.isPrimary ? 'button primary' : 'button'} action={begin.action}>
          {begin.label}
        </Control>
        <p className="remark">{warning.forButton}</p>
      </div>
      <BarList {...weights} />
    </div>
  );
}

export function LastExam({ open, text }: BlockOf<'lastExam'>) {
  return (
    <div className="last-exam">
      <p>{text}</p>
      <Control className={open.isPrimary ? 'button primary' : 'button'} action={open.action}>
        {open.label}
      </Control>
    </div>
  );
}

export function EarlierScores({ exams, title }: BlockOf<'earlierScores'>) {
  return (
    <section>
      <h2>{title}</h2>
      <div className="halves">
        {exams.map((exam, index) => (
          <BarList key={index} {...exam} />
        ))}
      </div>
    </section>
  );
}

export function Score({ distance, domains, mark, needed, percent, remark, tone }: BlockOf<'score'>) {
  useTopOfPage();
  return (
    <div className="halves">
      <div className={`score ${tone}`}>
        <b>{percent} %</b>
        <strong>{distance}</strong>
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

function BarList({ bars, full, needed, title }: Bars) {
  return (
    <section className="bars">
      <h2>{title}</h2>
      <ul>
        {bars.map(({ name, percent, tone }) => (
          <li key={name} className={tone}>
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

export function GradedTasks({ competences, tasks, title }: BlockOf<'gradedTasks'>) {
  return (
    <>
      <section className="graded">
        <h2>{title}</h2>
        <ol>
          {tasks.map(({ action, domain, lesson, number, points, sign, state, title: name }) => (
            <li key={number} className={state}>
              <Control action={action}>
                <span className="task-chip">
                  {number}
                  <i aria-hidden="true">{sign}</i>
                </span>
                <span>
                  <strong>{name}</strong>
                  <small>{domain}</small>
                </span>
                <b>{points}</b>
              </Control>
              {lesson && <LessonLink action={lesson.action}>{lesson.label}</LessonLink>}
            </li>
          ))}
        </ol>
      </section>
      <BarList {...competences} />
    </>
  );
}

export function ResultChips({ back, chips, label }: BlockOf<'chips'>) {
  useTopOfPage();
  return (
    <div className="result-chips">
      <Control className="button" action={back.action}>
        ‹ {back.label}
      </Control>
      <Chips chips={chips} label={label} />
    </div>
  );
}

export function Chips({ chips, label }: { readonly label: string; readonly chips: readonly TaskChip[] }) {
  const { act } = useHost();
  const row = useRef<HTMLDivElement>(null);
  const current = chips.findIndex(({ isCurrent }) => isCurrent);
  useEffect(() => {
    row.current?.children[current]?.scrollIntoView({ block: 'nearest', inline: 'center' });
  }, [current]);
  return (
    <div ref={row} className="task-chips" role="group" aria-label={label}>
      {chips.map(({ action, isCurrent, label: name, number, sign, state }) => (
        <button
          key={number}
          type="button"
          className={state}
          title={name}
          aria-label={name}
          aria-current={isCurrent}
          onMouseDown={keepFocus}
          onClick={() => act(action)}
        >
          <span className="task-chip">
            {number}
            {state === 'flagged' ? (
              <i>
                <Icon name="goal" />
              </i>
            ) : (
              sign && <i aria-hidden="true">{sign}</i>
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
        {parts.map(({ found, sign, text, tone }, index) => (
          <li key={index} className={tone}>
            <b>{sign}</b>{' '}
            <span>
              {rich(text)}
              {found && <span className="finding">{found}</span>}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}
