/** The blocks of the lists of lessons. */

import type { Station } from '../../../tutor/lessons/stations.ts';
import { standingSigns } from '../../../tutor/views/lesson-card.ts';
import type { BlockOf, Fold, PicturedLesson } from '../../frame/page-blocks.ts';
import { Control, LessonLink } from '../controls.tsx';
import { Icon } from './icon.tsx';
import { ThumbnailView } from './thumbnail.tsx';

export function Continue({ button, lesson: { about, action, label, remark, thumbnail }, reason }: BlockOf<'continue'>) {
  return (
    <section>
      <Control className="continue" action={action}>
        {thumbnail && <ThumbnailView {...thumbnail} />}
        <em>{reason}</em>
        <strong>{label}</strong>
        <span className="about">{about}</span>
        <small>{remark}</small>
        <span className="button primary">{button}</span>
      </Control>
    </section>
  );
}

export function Places({ all, cards }: BlockOf<'places'>) {
  return (
    <section className="places">
      <ul>
        {cards.map(({ about, action, icon, label }) => (
          <li key={label}>
            <Control action={action}>
              <Icon name={icon} />
              <span>
                <strong>{label}</strong>
                <small>{about}</small>
              </span>
            </Control>
          </li>
        ))}
      </ul>
      <details>
        <summary>
          <Icon name="lessons" />
          <span>
            <strong>{all.title}</strong>
            <small>{all.remark}</small>
          </span>
        </summary>
        <Folds folds={all.folds} columns={2} />
      </details>
    </section>
  );
}

export function Paths({ paths, title }: BlockOf<'paths'>) {
  return (
    <section className="paths">
      {title && <h2>{title}</h2>}
      <ul>
        {paths.map(({ about, action, label, remark, stations }) => (
          <li key={label}>
            <Control className="card" action={action}>
              <strong>{label}</strong>
              <small>{remark}</small>
              <span>{about}</span>
              <Stations stations={stations} />
            </Control>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The count beside it says the same in words. */
function Stations({ stations }: { readonly stations: readonly Station[] }) {
  const xOf = (index: number) => `${(100 * index) / Math.max(1, stations.length - 1)}%`;
  return (
    <svg className="stations" aria-hidden="true">
      {stations.slice(0, -1).map(({ share }, index) => (
        <line key={index} className={share === 1 ? 'done' : ''} x1={xOf(index)} x2={xOf(index + 1)} y1={9} y2={9} />
      ))}
      {stations.map(({ isNext, share }, index) => (
        <svg key={index} x={xOf(index)} y={9} aria-hidden="true">
          <circle className={share === 1 ? 'done' : isNext ? 'next' : ''} r={isNext ? 6.5 : 4.5} />
          {share > 0 && share < 1 && (
            <circle className="share" r={2.5} pathLength={1} strokeDasharray={`${share} 1`} transform="rotate(-90)" />
          )}
        </svg>
      ))}
    </svg>
  );
}

export function Lessons({ isLine, lessons }: Omit<BlockOf<'lessons'>, 'kind'>) {
  return (
    <div className={isLine ? 'lessons on-line' : 'lessons'}>
      <ol>
        {lessons.map((lesson, index) => (
          <LessonRow key={index} {...lesson} />
        ))}
      </ol>
    </div>
  );
}

function LessonRow({ about, action, isPrimary, label, remark, standing, thumbnail }: PicturedLesson) {
  const state = standing === 'new' || standing === 'started' ? standing : 'done';
  return (
    <li className={isPrimary ? `${state} next` : state}>
      <i aria-hidden="true">{state === 'done' && standingSigns[standing]}</i>
      <LessonLink action={action}>
        {thumbnail && <ThumbnailView {...thumbnail} />}
        <span>
          <strong>{label}</strong>
          {about && <span>{about}</span>}
          <small>{remark}</small>
        </span>
      </LessonLink>
    </li>
  );
}

/** The columns are separate lists, so that a group which opens moves only the groups below it. */
export function Folds({ columns, folds }: Omit<BlockOf<'folds'>, 'kind'>) {
  const size = Math.ceil(folds.length / columns);
  return (
    <section className="folds">
      <div>
        {Array.from({ length: Math.min(columns, folds.length) }, (_, column) => (
          <div key={column}>
            {folds.slice(column * size, (column + 1) * size).map((fold) => (
              <FoldView key={fold.title} {...fold} />
            ))}
          </div>
        ))}
      </div>
    </section>
  );
}

function FoldView({ isOpen, lessons, remark, stations, thumbnail, title }: Fold) {
  return (
    <details open={isOpen}>
      <summary>
        {thumbnail && <ThumbnailView {...thumbnail} />}
        <span>
          <strong>{title}</strong>
          <small>{remark}</small>
          <Stations stations={stations} />
        </span>
      </summary>
      <Lessons lessons={lessons} isLine />
    </details>
  );
}
