/** Routes each reply to the part of the kubelet that sent the request, by the `for` field of the request's tag. */
import type { Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { type BootstrapQuestion, certificateRequested } from './config/bootstrap.ts';
import { hookAnswered } from './containers/hook-results.ts';
import type { HookQuestion } from './containers/hooks.ts';
import { type ProbeQuestion, probeAnswered } from './containers/probes.ts';
import { criAnswered } from './cri-answers.ts';
import type { KubeletMemory } from './memory.ts';
import { type NodeQuestion, nodeAnswered } from './node-sync.ts';
import { objectAnswered } from './object-results.ts';
import type { ObjectQuestion } from './objects.ts';
import { type ManifestQuestion, manifestAnswered } from './pods/manifests.ts';
import { type MirrorQuestion, mirrorAnswered } from './pods/mirrors.ts';
import { type DeletionQuestion, deletionAnswered, type StatusQuestion, statusAnswered } from './pods/status-manager.ts';
import { type ForwardQuestion, forwardAnswered } from './port-forward.ts';
import type { CriTag } from './runtime.ts';
import { type AccessQuestion, accessAnswered, type TokenQuestion, tokenAnswered } from './server.ts';

type Question =
  | AccessQuestion
  | BootstrapQuestion
  | CriTag
  | DeletionQuestion
  | ForwardQuestion
  | HookQuestion
  | ManifestQuestion
  | MirrorQuestion
  | NodeQuestion
  | ObjectQuestion
  | ProbeQuestion
  | StatusQuestion
  | TokenQuestion;

type Owner = Question['for'];
type Handler<Asked> = (me: KubeletMemory, io: Io, question: Asked, event: KernelEvent) => void;

const HANDLERS: { readonly [Name in Owner]: Handler<Extract<Question, { readonly for: Name }>> } = {
  access: accessAnswered,
  bootstrap: (me, io, _question, event) => {
    if (me.bootstrap !== undefined) certificateRequested(me.bootstrap, io, event);
  },
  deletion: deletionAnswered,
  forward: forwardAnswered,
  hook: hookAnswered,
  manifest: manifestAnswered,
  mirror: mirrorAnswered,
  node: nodeAnswered,
  object: objectAnswered,
  probe: probeAnswered,
  runtime: criAnswered,
  status: statusAnswered,
  token: tokenAnswered,
};

/** @returns false for replies to client-go's own requests (informers, event recorder) */
export function answered(me: KubeletMemory, io: Io, event: KernelEvent): boolean {
  const question = event['tag'] as Question | undefined;
  const handler = HANDLERS[question?.for as Owner] as Handler<Question> | undefined;
  if (question === undefined || handler === undefined) return false;
  handler(me, io, question, event);
  return true;
}
