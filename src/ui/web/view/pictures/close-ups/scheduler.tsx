/** Draws the scheduler: nodes as containers, pods as blocks that fill them, and below them the decision about one pod. */
import type { ReactNode } from 'react';
import type { PodBlock, SchedulerCloseUp } from '../../../../pictures/close-ups/scheduler/data.ts';
import {
  listOf,
  mostColumns,
  type NodeRow,
  rowsOf,
  type Summand,
  scaleOf,
  sizeOf,
  summandsOf,
} from '../../../../pictures/close-ups/scheduler/rows.ts';
import { glyphs } from '../../../../words/health.ts';
import { ControlsAt, ControlView, useControls } from '../picture-controls.tsx';
import { More, Opener, variables } from './shapes.tsx';

const mostSummands = 3;

export function Scheduler(scheduler: SchedulerCloseUp) {
  const { pod, explanation, labels, move } = scheduler;
  const rows = rowsOf(scheduler, mostColumns);
  const summands = summandsOf(scheduler, rows).slice(0, mostSummands);
  return (
    <div
      className="cu-scheduler"
      data-lands={move?.to[0]?.key.startsWith('node/') || undefined}
      style={variables({ '--columns': Math.max(1, rows.length), '--scale': scaleOf(rows) })}
    >
      <Header {...scheduler} />
      <div className="cu-yard">
        <Queue {...scheduler} />
        {rows.map((row) => (
          <Node key={row.names.items[0]} row={row} podLabel={pod?.label} />
        ))}
      </div>
      <div className="cu-decision">
        <Status {...scheduler} />
        {explanation ? (
          <p className="cu-explanation">{explanation}</p>
        ) : (
          <>
            <p className="cu-scorers">
              <span>{rows.some(({ total }) => total !== undefined) && labels.points}</span>
              {summands.map(({ name, about }) => (
                <small key={name} title={name}>
                  {about}
                </small>
              ))}
            </p>
            {rows.map((row) => (
              <Judgement key={row.names.items[0]} row={row} summands={summands} earlier={labels.earlier} />
            ))}
          </>
        )}
      </div>
    </div>
  );
}

function Header({ trouble, labels }: SchedulerCloseUp) {
  const controls = useControls();
  const replicas = controls.find(({ kind }) => kind === 'replicas');
  return (
    <div className="cu-deciding">
      <div data-place="api">
        <span>
          <b>API server</b>
          {replicas && (
            <small>
              {replicas.name} {labels.wants}
            </small>
          )}
        </span>
        {replicas && <ControlView control={replicas} />}
      </div>
      <hr className={trouble && 'cu-unheard'} />
      <div data-place="scheduler" className={trouble?.health}>
        <span>
          <b>scheduler</b>
          {trouble && (
            <small className="cu-toned">
              {glyphs[trouble.health]} {trouble.text}
            </small>
          )}
        </span>
        {controls
          .filter(({ at }) => at.endsWith('/kube-scheduler'))
          .map((control) => (
            <ControlView key={control.at} control={control} />
          ))}
      </div>
    </div>
  );
}

function Queue({ queue, labels }: SchedulerCloseUp) {
  const count = sizeOf(queue);
  return (
    <div className="cu-bin cu-waiting">
      <div className="cu-stack">
        {queue.items.map((block) => (
          <Block key={block.id} block={block} />
        ))}
        <i className="cu-landing" data-place="queue" />
      </div>
      <b>{labels.queue}</b>
      <small className={count > 0 ? 'cu-toned warning' : undefined}>{count} Pending</small>
    </div>
  );
}

function Node({
  row: { names, node, trial },
  podLabel,
}: {
  readonly row: NodeRow;
  readonly podLabel?: string | undefined;
}) {
  const landings = names.items.map((name) => <i key={name} className="cu-landing" data-place={`node/${name}`} />);
  if (!node)
    return (
      <div className="cu-bin">
        <div className="cu-stack">
          <b className="cu-several">× {sizeOf(names)}</b>
          {landings}
        </div>
        <b title={listOf(names)}>{listOf(names, 1)}</b>
      </div>
    );
  const { name, load, blocks, weightless, mark } = node;
  return (
    <div className={mark?.health === 'broken' ? 'cu-bin cu-dead' : 'cu-bin'}>
      <div className="cu-stack" style={variables({ '--amount': load.allocatable })}>
        <div className={mark ? 'cu-walls cu-closed' : 'cu-walls'}>
          {mark && (
            <small className={`cu-toned ${mark.health}`}>
              {glyphs[mark.health]} {mark.text}
            </small>
          )}
        </div>
        {blocks.map((block) => (
          <Block key={block.id || block.label} block={block}>
            <ControlsAt at={block.id} />
          </Block>
        ))}
        {weightless.items.length > 0 && (
          <p className="cu-weightless">
            {weightless.items.map(({ id, label, health }) => (
              <i key={id} className={`cu-toned ${health}`} title={label}>
                {glyphs[health]}
                <ControlsAt at={id} />
              </i>
            ))}
            <More of={weightless} />
          </p>
        )}
        {trial && (
          <div
            className={`cu-block cu-trial ${trial.fits ? 'working' : 'broken'}`}
            style={variables({ '--amount': trial.amount })}
          >
            <span>{podLabel}</span>
          </div>
        )}
        {landings}
      </div>
      <b title={name}>{name}</b>
      <small>{load.text}</small>
      <ControlsAt at={name} />
    </div>
  );
}

function Block({ block, children }: { readonly block: PodBlock; readonly children?: ReactNode }) {
  const { id, label, amount, isOwn, isLeaving } = block;
  return (
    <div
      className={`cu-block${isOwn ? ' cu-own-pod' : ''}${isLeaving ? ' cu-leaving' : ''}`}
      style={variables({ '--amount': amount })}
      title={id.split('/').at(-1) || label}
    >
      <span>{isLeaving ? <s>{label}</s> : label}</span>
      {children}
    </div>
  );
}

function Status({ pod, status, age }: SchedulerCloseUp) {
  return (
    <p className="cu-standing">
      <b className={`cu-toned ${status.health}`}>{status.text}</b>
      {pod && (
        <Opener id={pod.id} className="cu-applicant">
          {pod.shortName} · {pod.amount}
        </Opener>
      )}
      <small>{age}</small>
    </p>
  );
}

function Judgement(props: { readonly row: NodeRow; readonly summands: readonly Summand[]; readonly earlier: string }) {
  const { row, summands, earlier } = props;
  const { verdict, total, node, choice, lit, isOutdated } = row;
  const prefix = isOutdated && verdict && `${earlier}: `;
  const longest = Math.max(1, ...summands.map(({ best = 0 }) => best));
  return (
    <div
      className={choice ? `cu-judgement cu-chosen ${choice.health}` : 'cu-judgement'}
      data-lit={lit}
      data-outdated={isOutdated || undefined}
    >
      {verdict?.fits === false ? (
        <>
          <b className="cu-toned broken" title={[verdict.plugin, ...verdict.reasons].join(' · ')}>
            {prefix}
            <i>✗ </i>
            {verdict.why.at(node?.free ? -1 : 0)}
          </b>
          <small>{choice ? choice.because || choice.text : node?.free}</small>
        </>
      ) : (
        <b className={choice ? 'cu-toned' : undefined} title={choice?.because}>
          {prefix}
          {verdict && '✓'} {total !== undefined && (node ? total : `≤ ${total}`)} {choice && '▴ '}
          <span>{choice?.text}</span>
        </b>
      )}
      {summands.map(({ name, points, best }) => {
        const own = node && points.get(node.name);
        return (
          own !== undefined && (
            <span key={name} className={own === best ? 'cu-points cu-best' : 'cu-points'}>
              {best === undefined ? '+' : <i style={variables({ '--share': own / longest })} />}
              {own}
            </span>
          )
        );
      })}
    </div>
  );
}
