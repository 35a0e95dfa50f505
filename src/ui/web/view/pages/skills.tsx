/** The blocks of the map of skills. A state has a shape as well as a colour. */
import type { BlockOf, SkillCard } from '../../frame/page-blocks.ts';
import { Buttons, Control } from '../controls.tsx';
import { Lessons } from './list.tsx';

function Sign({ state }: Pick<SkillCard, 'state'>) {
  return <i className="skill-sign" data-state={state} aria-hidden="true" />;
}

export function SkillTotals({ exams, states }: BlockOf<'skillTotals'>) {
  return (
    <section className="skill-totals">
      <ul>
        {states.map(({ count, label, state }) => (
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
        {exams.map(({ name, remark, share }) => (
          <p key={name}>
            <strong>{name}</strong>
            <small>{remark}</small>
            <svg aria-hidden="true">
              <rect width="100%" height={8} rx={4} />
              <rect className="share" width={`${100 * share}%`} height={8} rx={4} />
            </svg>
          </p>
        ))}
      </div>
    </section>
  );
}

export function WeakSkills({ skills, title }: BlockOf<'weakSkills'>) {
  return (
    <section className="weak-skills">
      <h2>{title}</h2>
      <ul>
        {skills.map(({ next, remark, state, title: name }, index) => (
          <li key={name}>
            <Control className="card" action={next.action}>
              <Sign state={state} />
              <strong>{name}</strong>
              <span>{remark}</span>
              <b className={index === 0 ? 'button primary' : 'button'}>{next.label}</b>
            </Control>
          </li>
        ))}
      </ul>
    </section>
  );
}

const COLUMNS = [0, 1, 2];

/** The columns are separate lists of about as many skills, so that a skill which opens moves only those below it. */
export function SkillAreas({ areas, isOpen, title }: BlockOf<'skillAreas'>) {
  const before = (index: number) => areas.slice(0, index).reduce((sum, { skills }) => sum + skills.length, 0);
  const columnOf = (index: number) => Math.floor((COLUMNS.length * before(index)) / before(areas.length));
  return (
    <section className="skill-areas">
      <h2>{title}</h2>
      <div>
        {COLUMNS.map((column) => (
          <div key={column}>
            {areas.map((area, index) => columnOf(index) === column && <Area key={index} {...area} isOpen={isOpen} />)}
          </div>
        ))}
      </div>
    </section>
  );
}

function Area({
  isOpen,
  remark,
  skills,
  title,
}: BlockOf<'skillAreas'>['areas'][number] & { readonly isOpen: boolean }) {
  return (
    <details className="skill-area" open={isOpen}>
      <summary>
        <span>
          <strong>{title}</strong>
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

function SkillRow({ lessons, practise, remark, state, stateName, title }: SkillCard) {
  return (
    <details className="skill" name="skill">
      <summary>
        <Sign state={state} />
        {title} <span className="hidden">({stateName})</span>
      </summary>
      <div>
        <p>{remark}</p>
        <Buttons buttons={[practise]} />
      </div>
      <Lessons lessons={lessons} isLine />
    </details>
  );
}
