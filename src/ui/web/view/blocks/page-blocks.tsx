/** Draws the blocks of pages and menus. */
import type { Card } from '../../frame/controls.ts';
import type { PageBlock } from '../../frame/page-blocks.ts';
import { DocsCards, DocsChart, DocsIndex, DocsSearch, LostRequest } from '../pages/docs.tsx';
import { EarlierScores, ExamPlan, GradedTasks, LastExam, Parts, ResultChips, Score } from '../pages/exam.tsx';
import { ListPanels } from '../pages/list.tsx';
import { Skills } from '../pages/skills.tsx';
import { Buttons, Control } from '../parts/controls.tsx';

export function PageBlockView({ block }: { readonly block: PageBlock }) {
  switch (block.kind) {
    case 'buttons':
      return <Buttons buttons={block.buttons} />;
    case 'list':
      return <ListPanels rows={block.rows} />;
    case 'skills':
      return <Skills {...block} />;
    case 'examPlan':
      return <ExamPlan {...block} />;
    case 'lastExam':
      return <LastExam {...block} />;
    case 'earlierScores':
      return <EarlierScores {...block} />;
    case 'score':
      return <Score {...block} />;
    case 'gradedTasks':
      return <GradedTasks {...block} />;
    case 'chips':
      return <ResultChips {...block} />;
    case 'parts':
      return <Parts {...block} />;
    case 'docsSearch':
      return <DocsSearch {...block} />;
    case 'docsIndex':
      return <DocsIndex {...block} />;
    case 'docsCards':
      return <DocsCards {...block} />;
    case 'docsChart':
      return <DocsChart {...block} />;
    case 'lostRequest':
      return <LostRequest />;
    default:
      return (
        <section className={block.kind}>
          {block.title && <h2>{block.title}</h2>}
          <ul>
            {block.cards.map((card, index) => (
              <CardView key={index} {...card} />
            ))}
          </ul>
        </section>
      );
  }
}

function CardView({ about, action, isPrimary, label, remark }: Card) {
  return (
    <li>
      <Control className={isPrimary ? 'card marked' : 'card'} action={action}>
        <strong>{label}</strong>
        {about && <span>{about}</span>}
        {remark && <small>{remark}</small>}
      </Control>
    </li>
  );
}
