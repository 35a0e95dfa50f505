/** Draws the scheduler: a pod, and for each node its requests, the filters' verdict and its score. */
import type { Load, SchedulerCloseUp } from '../../tutor/close-ups/scheduler/data.ts';
import { listOf, type NodeRow, rowsOf } from '../../tutor/close-ups/scheduler/rows.ts';
import { glyphs } from '../../tutor/health.ts';
import { More, Opener, Pod, variables } from './shapes.tsx';

export function Scheduler(scheduler: SchedulerCloseUp) {
  const { pod, explanation, plugins, queue, labels } = scheduler;
  const rows = rowsOf(scheduler, 5);
  const best = Math.max(1, ...rows.map(({ total = 0 }) => total));
  return (
    <div className="cu-scheduler">
      <Header {...scheduler} />
      {explanation && <p>{explanation}</p>}
      <ul className="cu-candidates">
        {rows.map((row) => (
          <li key={row.names.items[0]} data-lit={row.lit} className={row.choice && `cu-chosen ${row.choice.health}`}>
            <NodeCells row={row} owner={pod?.owner} />
            <Judgement row={row} best={best} />
          </li>
        ))}
      </ul>
      <p className="cu-legend">
        <span>
          <i className="cu-key cu-requested" />
          {labels.requested}
        </span>
        <span>
          <i className="cu-key cu-own-share" />
          {labels.own}
        </span>
        {plugins.map(({ name, about }, at) => (
          <span key={name}>
            <i className={`cu-key cu-plugin-${at % 6}`} />
            <b>{about}</b> <span className="cu-plugin-name">{name}</span>
          </span>
        ))}
      </p>
      {queue.items.length > 0 && (
        <div className="cu-pods">
          <p className="cu-title">{labels.queue}</p>
          {queue.items.map((each) => (
            <Pod key={each.id} pod={each} />
          ))}
          <More of={queue} />
        </div>
      )}
    </div>
  );
}

function Header({ pod, trouble, status, age, step }: SchedulerCloseUp) {
  return (
    <p className="cu-scheduling" data-lit={step?.at === 'queue' ? step.at : undefined}>
      <span className="cu-title">scheduler</span>
      {trouble && (
        <b className={`cu-toned ${trouble.health}`}>
          {glyphs[trouble.health]} {trouble.text}
        </b>
      )}
      {pod && (
        <Opener id={pod.id} className="cu-applicant">
          <b>{pod.shortName}</b> {pod.asks}
        </Opener>
      )}
      <span className={`cu-toned cu-standing ${status.health}`}>
        {status.text}
        <small>{age}</small>
      </span>
    </p>
  );
}

function NodeCells({ row: { names, node }, owner }: { readonly row: NodeRow; readonly owner: string | undefined }) {
  if (!node?.load) return <b className="cu-several">{listOf(names)}</b>;
  const { name, load, replicas } = node;
  return (
    <>
      <b>{name}</b>
      <LoadBar {...load} />
      <small>
        {load.text} {load.now[0] && `(${load.now[0]}) `}
        {replicas.items.map(({ id, health }) => (
          <i key={id} className={`cu-toned ${health}`}>
            {glyphs[health]}
          </i>
        ))}
        <More of={replicas} /> {replicas.items.length > 0 && owner}
      </small>
    </>
  );
}

export function LoadBar({ requested, own, allocatable }: Load) {
  const share = (amount: number) => variables({ '--share': Math.min(1, amount / Math.max(1, allocatable)) });
  return (
    <span className={own > 0 && requested + own > allocatable ? 'cu-load cu-overfull' : 'cu-load'} aria-hidden="true">
      <i className="cu-requested" style={share(requested)} />
      {own > 0 && <i className="cu-own-share" style={share(own)} />}
    </span>
  );
}

function Judgement({ row: { verdict, total, node, choice }, best }: { readonly row: NodeRow; readonly best: number }) {
  return (
    <span className="cu-judgement">
      {verdict?.fits && <b className="cu-toned good">✓</b>}
      {verdict?.fits === false && (
        <b className="cu-toned broken" title={[verdict.plugin, ...verdict.reasons].join(' · ')}>
          ✗ {verdict.why[0]}
        </b>
      )}
      {total !== undefined && (
        <>
          <span className="cu-points" aria-hidden="true">
            {node?.scores.map((score, at) => (
              <i key={at} className={`cu-plugin-${at % 6}`} style={variables({ '--share': score / best })} />
            ))}
          </span>
          <b>{node ? total : `≤ ${total}`}</b>
        </>
      )}
      {choice && (
        <b className="cu-toned">
          ◂ {choice.text}
          {choice.because && `: ${choice.because}`}
        </b>
      )}
    </span>
  );
}
