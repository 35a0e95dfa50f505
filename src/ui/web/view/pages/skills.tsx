/** Draws the map of skills. A state has a shape as well as a colour. */

import type { AreaView, SkillsView, SkillView } from '../../../tutor/modes/home/skills/view.ts';
import { capitalized } from '../../../words/capitalized.ts';
import type { BlockOf, LinkRow } from '../../frame/page-blocks.ts';
import { linkToLesson } from '../../site/link.ts';
import { LessonLink } from '../parts/controls.tsx';
import { useLanguage } from '../parts/host.ts';
import { Rows } from './list.tsx';

export function Skills({ areAreasOpen, view }: BlockOf<'skills'>) {
  return (
    <>
      <Totals {...view} />
      <Weakest {...view.weakest} />
      {view.scores.map((scores) => (
        <Scores key={scores.certificate} {...scores} />
      ))}
      <Areas {...view} areOpen={areAreasOpen} />
    </>
  );
}

function Sign({ state }: Pick<SkillView, 'state'>) {
  return <i className="skill-sign" data-state={state} aria-hidden="true" />;
}

function Totals({ exams, legend }: SkillsView) {
  return (
    <section className="skill-totals">
      <ul>
        {legend.map(({ count, label, state }) => (
          <li key={state}>
            <b>{count}</b>
            <span>
              <Sign state={state} />
              {label}
            </span>
          </li>
        ))}
      </ul>
      <div>
        {exams.map(({ all, name, remark, solid }) => (
          <p key={name}>
            <strong>{name}</strong>
            <small>{remark}</small>
            <svg aria-hidden="true">
              <rect width="100%" height={8} rx={4} />
              <rect className="share" width={`${100 * (solid / Math.max(1, all))}%`} height={8} rx={4} />
            </svg>
          </p>
        ))}
      </div>
    </section>
  );
}

function Scores({ domains, summary, title }: SkillsView['scores'][number]) {
  return (
    <section className="domain-scores">
      <h2>{title}</h2>
      <p>{summary}</p>
      <table>
        <tbody>
          {domains.map(({ name, scores }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {scores.map(({ percent, tone }, index) => (
                <td key={index} data-tone={tone}>
                  {percent} %
                </td>
              ))}
              {scores.length === 0 && <td>–</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Weakest({ none, skills, title }: SkillsView['weakest']) {
  if (skills.length === 0) return <div className="prose">{none}</div>;
  return (
    <section className="weak-skills">
      <h2>{title}</h2>
      <ul>
        {skills.map(({ next, remark, state, title: name }, index) => (
          <li key={name}>
            <LessonLink className="card" action={next.action}>
              <Sign state={state} />
              <strong>{name}</strong>
              <span>{capitalized(remark)}</span>
              <b className={index === 0 ? 'button primary' : 'button'}>{capitalized(next.label)}</b>
            </LessonLink>
          </li>
        ))}
      </ul>
    </section>
  );
}

const COLUMNS = [0, 1, 2];

/** The columns are separate lists of about as many skills, so that a skill which opens moves only the skills below it. */
function Areas({ areas, areasTitle, areOpen }: SkillsView & { readonly areOpen: boolean }) {
  const before = (index: number) => areas.slice(0, index).reduce((sum, { skills }) => sum + skills.length, 0);
  const columnOf = (index: number) => Math.floor((COLUMNS.length * before(index)) / before(areas.length));
  return (
    <section className="skill-areas">
      <h2>{areasTitle}</h2>
      <div>
        {COLUMNS.map((column) => (
          <div key={column}>
            {areas.map((area, index) => columnOf(index) === column && <Area key={index} {...area} isOpen={areOpen} />)}
          </div>
        ))}
      </div>
    </section>
  );
}

function Area({ isOpen, name, remark, skills }: AreaView & { readonly isOpen: boolean }) {
  return (
    <details className="skill-area" open={isOpen}>
      <summary>
        <span>
          <strong>{name}</strong>
          <small>{remark}</small>
          <span>
            {skills.map(({ state }, index) => (
              <Sign key={index} state={state} />
            ))}
          </span>
        </span>
      </summary>
      {skills.map((skill, index) => (
        <SkillRow key={index} {...skill} />
      ))}
    </details>
  );
}

function SkillRow({ lessons, practise, remark, state, stateName, title }: SkillView) {
  return (
    <details className="skill" name="skill">
      <summary>
        <Sign state={state} />
        {title} <span className="hidden">({stateName})</span>
      </summary>
      <div>
        <p>{capitalized(remark)}</p>
        <div className="buttons">
          <LessonLink className={practise.isPrimary ? 'button primary' : 'button'} action={practise.action}>
            {capitalized(practise.label)}
          </LessonLink>
        </div>
      </div>
      <Lessons lessons={lessons} />
    </details>
  );
}

function Lessons({ lessons }: Pick<SkillView, 'lessons'>) {
  const language = useLanguage();
  const rows = lessons.map(
    ({ action, label, remark, standing }): LinkRow => ({
      kind: 'choice',
      name: label,
      note: remark,
      about: [],
      standing,
      action: { kind: 'open', link: linkToLesson(action.id, language) },
    }),
  );
  return <Rows rows={rows} />;
}
