/** Draws a packet's way through the chains of a node: down to the Service's chain, then along one branch to a pod. A dot travels the latest request's way once. */
import type { Branch, PacketCloseUp } from '../../tutor/close-ups/packet/data.ts';
import { More, Pod, variables } from './shapes.tsx';

export function Packet({ steps, branches, request }: PacketCloseUp) {
  const litAt = branches.items.findIndex(({ isLit }) => isLit);
  return (
    <div
      className={`cu-packet ${request?.health ?? 'off'}`}
      style={variables({ '--steps': steps.length, '--branch': litAt, '--turns': Number(litAt >= 0) })}
    >
      {request && <i key={request.id} className="cu-dot" />}
      <ol>
        {steps.map(({ shape, name, about }, at) => (
          <li key={shape} className={`cu-step cu-${shape}${request && at > 0 ? ' cu-reached' : ''}`}>
            <b>
              {shape === 'end' && '✗ '}
              {name}
            </b>
            <small>{about}</small>
          </li>
        ))}
        {branches.items.map((branch, at) => (
          <BranchView
            key={branch.target}
            branch={branch}
            isReached={at <= litAt}
            result={branch.isLit ? request?.text : undefined}
          />
        ))}
      </ol>
      <More of={branches} />
    </div>
  );
}

function BranchView({
  branch,
  isReached,
  result,
}: {
  readonly branch: Branch;
  readonly isReached: boolean;
  readonly result: string | undefined;
}) {
  const { chance, share, chain, target, pod, state, remark, isLit } = branch;
  return (
    <li className={`cu-branch cu-rule-${state}${isReached ? ' cu-reached' : ''}${isLit ? ' cu-lit' : ''}`}>
      <span className="cu-chance">{chance}</span>
      <code>
        {chain && <small>{chain}</small>}
        {target}
      </code>
      <Pod pod={pod} />
      <p>
        <b>{[share, result].filter(Boolean).join(' · ')}</b>
        <small>{remark}</small>
      </p>
    </li>
  );
}
