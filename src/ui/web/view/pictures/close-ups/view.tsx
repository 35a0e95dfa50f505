/** Draws a close-up: its headline, its drawing, its notes and its links. */
import type { CloseUp } from '../../../../pictures/close-ups/close-up.ts';
import type { CloseUpBlock } from '../../../frame/picture-blocks.ts';
import { Scaled } from '../../parts/fit.tsx';
import { ControlsContext } from '../picture-controls.tsx';
import { TrialHeading } from '../trial-heading.tsx';
import { ApiServer } from './api-server.tsx';
import { Controller } from './controller.tsx';
import { Etcd } from './etcd.tsx';
import { Kubelet } from './kubelet.tsx';
import { MoveView } from './move.tsx';
import { Packet } from './packet.tsx';
import { PodNetwork } from './pod-network.tsx';
import { Scheduler } from './scheduler.tsx';
import { Opener, Sign } from './shapes.tsx';
import { useArrival } from './use-arrival.ts';

export function CloseUpView({ block }: { readonly block: CloseUpBlock }) {
  const { closeUp, controls = [], heading, isCompact } = useArrival(block);
  const { move } = block.closeUp;
  const { headline, notes, links } = closeUp;
  const drawing = (
    <div className="cu-drawing">
      <CloseUpDrawing closeUp={closeUp} />
      {move && <MoveView move={move} travel={block.travel} drawn={closeUp} />}
    </div>
  );
  return (
    <div className={isCompact ? 'close-up cu-compact' : 'close-up'}>
      <TrialHeading heading={heading} />
      <p className={`cu-headline ${headline.health}`}>
        <Sign health={headline.health} />
        {headline.text}
      </p>
      <ControlsContext value={controls}>
        {isCompact ? <Scaled className="cu-room">{drawing}</Scaled> : drawing}
      </ControlsContext>
      <div className="cu-foot">
        <div>
          {notes.map(({ health, text }, at) => (
            <p key={at} className={`cu-note ${health}`}>
              {health !== 'off' && <Sign health={health} />}
              {text}
            </p>
          ))}
        </div>
        {links.map(({ id, label }) => (
          <Opener key={id} id={id} className="cu-link">
            {label} <span aria-hidden="true">→</span>
          </Opener>
        ))}
      </div>
    </div>
  );
}

export function CloseUpDrawing({ closeUp }: { readonly closeUp: CloseUp }) {
  switch (closeUp.of) {
    case 'apiServer':
      return <ApiServer {...closeUp} />;
    case 'etcd':
      return <Etcd {...closeUp} />;
    case 'scheduler':
      return <Scheduler {...closeUp} />;
    case 'kubelet':
      return <Kubelet {...closeUp} />;
    case 'podNetwork':
      return <PodNetwork {...closeUp} />;
    case 'packet':
      return <Packet {...closeUp} />;
    case 'controller':
      return <Controller {...closeUp} />;
  }
}
