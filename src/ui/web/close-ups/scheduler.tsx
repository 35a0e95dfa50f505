/** Draws a pod's way through the scheduler: the filters strike nodes out, and the scores rank the others. */
import type { SchedulerCloseUp } from '../../tutor/close-ups/scheduler/data.ts';
import { More, Pod, variables } from './shapes.tsx';

export function Scheduler(scheduler: SchedulerCloseUp) {
  const { pod, queue, filterTitle, refusals, unjudged, scoreTitle } = scheduler;
  return (
    <div className="cu-scheduler">
      {pod && (
        <div className="cu-subject">
          <Pod key={pod.name} pod={pod} />
          <p>
            <b>{pod.name}</b>
            <small>{pod.asks}</small>
          </p>
        </div>
      )}
      <div className="cu-phases">
        <div className="cu-phase">
          <p className="cu-title">{filterTitle}</p>
          {refusals.map(({ plugin, why, reason, nodes }) => (
            <div key={plugin + reason} className="cu-refusal">
              <div className="cu-nodes">
                {nodes.items.map((name) => (
                  <s key={name} className="cu-node">
                    {name}
                  </s>
                ))}
                <More of={nodes} />
              </div>
              <p>
                <b>✗ {why}</b>
                <small>
                  {plugin}: {reason}
                </small>
              </p>
            </div>
          ))}
          {unjudged.items.length > 0 && (
            <div className="cu-nodes">
              {unjudged.items.map((name) => (
                <span key={name} className="cu-node">
                  {name}
                </span>
              ))}
              <More of={unjudged} />
            </div>
          )}
        </div>
        {scoreTitle !== '' && <Ranking {...scheduler} />}
        {queue.items.length > 0 && (
          <div className="cu-phase">
            <p className="cu-title">{queue.title}</p>
            <div className="cu-pods">
              {queue.items.map((each) => (
                <Pod key={each.id} pod={each} />
              ))}
              <More of={queue} />
            </div>
          </div>
        )}
      </div>
    </div>
  );
}

function Ranking({ scoreTitle, ranking, plugins }: SchedulerCloseUp) {
  const best = Math.max(1, ...ranking.items.map(({ total }) => total ?? 0));
  return (
    <div className="cu-phase">
      <p className="cu-title">{scoreTitle}</p>
      <ol className="cu-ranking">
        {ranking.items.map(({ name, isWinner, scores, total }) => (
          <li key={name} className={isWinner ? 'cu-winner' : undefined}>
            <span className="cu-node">
              {isWinner && '✓ '}
              {name}
            </span>
            <span className="cu-bar" aria-hidden="true">
              {scores.map((score, at) => (
                <i
                  key={plugins[at]?.name}
                  className={`cu-plugin-${at % 6}`}
                  style={variables({ '--share': score / best })}
                  data-sign={score / best > 0.06 ? score : ''}
                />
              ))}
            </span>
            <b>{total}</b>
          </li>
        ))}
      </ol>
      <More of={ranking} />
      <p className="cu-legend">
        {plugins.map(({ name, about }, at) => (
          <span key={name}>
            <i className={`cu-key cu-plugin-${at % 6}`} />
            {about && <b>{about}</b>} {name}
          </span>
        ))}
      </p>
    </div>
  );
}
