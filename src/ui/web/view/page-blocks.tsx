/** Draws the blocks of pages and menus. */
import type { Card } from '../frame/frame.ts';
import type { PageBlock } from '../frame/page-blocks.ts';
import { Control } from './controls.tsx';

export function PageBlockView({ block }: { readonly block: PageBlock }) {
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
