/** Routes each reply to the part of the kubelet that sent the request, by the `for` field of the request's tag. */
import type { ConnectedEvent, ReplyEvent, StreamEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import { type BootstrapTag, certificateRequested } from './config/bootstrap.ts';
import { handleRenewalReply, type RenewalTag } from './config/certificate-renewal.ts';
import { handleHookReply } from './containers/hook-results.ts';
import type { HookTag } from './containers/hooks.ts';
import type { PodResponse } from './containers/http-get.ts';
import { handleProbeReply, type ProbeTag } from './containers/probes.ts';
import { handleCriReply } from './cri-replies.ts';
import type { KubeletMemory } from './memory.ts';
import { handleNodeReply, type NodeTag } from './node-sync.ts';
import { handleObjectReply } from './object-results.ts';
import type { ObjectTag } from './objects.ts';
import { handleManifestReply, type ManifestTag } from './pods/manifests.ts';
import { handleMirrorReply, type MirrorTag } from './pods/mirrors.ts';
import { type DeletionTag, handleDeletionReply, handleStatusReply, type StatusTag } from './pods/status-manager.ts';
import { type ForwardTag, handleForwardReply } from './port-forward.ts';
import type { CriTag } from './runtime.ts';
import { type AccessTag, handleAccessReply, handleTokenReply, type TokenTag } from './server.ts';

/** A tag without `for` belongs to client-go's own requests (informers, event recorder). */
export type KubeletTag =
  | AccessTag
  | BootstrapTag
  | RenewalTag
  | CriTag
  | DeletionTag
  | ForwardTag
  | HookTag
  | ManifestTag
  | MirrorTag
  | NodeTag
  | ObjectTag
  | ProbeTag
  | StatusTag
  | TokenTag
  | { readonly for?: undefined }
  | undefined;

type Reply = ReplyEvent<KubeletTag, PodResponse>;

/** @returns false for replies to client-go's own requests */
export function routeReply(
  me: KubeletMemory,
  io: Io,
  event: Reply | StreamEvent<KubeletTag> | ConnectedEvent<KubeletTag>,
): boolean {
  const { tag } = event;
  if (tag?.for === undefined) return false;
  if (tag.for === 'runtime') handleCriReply(me, io, tag, event);
  else if (event.type === 'CONNECTED') {
    if (tag.for === 'probe') handleProbeReply(me, io, tag, event);
    else if (tag.for === 'forward') handleForwardReply(me, io, tag, event);
  } else if (event.type === 'REPLY') handleReply(me, io, event);
  else
    handleReply(me, io, {
      type: 'REPLY',
      call: event.call,
      tag,
      ok: false,
      error: 'not simulated: a streamed response',
    });
  return true;
}

function handleReply(me: KubeletMemory, io: Io, event: Reply): void {
  const { tag } = event;
  if (tag?.for === 'probe') handleProbeReply(me, io, tag, event);
  else if (tag?.for === 'node') handleNodeReply(me, io, tag, event);
  else if (tag?.for === 'status') handleStatusReply(me, io, tag, event);
  else if (tag?.for === 'object') handleObjectReply(me, io, tag, event);
  else if (tag?.for === 'deletion') handleDeletionReply(me, io, tag, event);
  else if (tag?.for === 'mirror') handleMirrorReply(me, io, tag, event);
  else if (tag?.for === 'access') handleAccessReply(me, io, tag, event);
  else if (tag?.for === 'token') handleTokenReply(me, io, tag, event);
  else if (tag?.for === 'forward') handleForwardReply(me, io, tag, event);
  else if (tag?.for === 'manifest') handleManifestReply(me, io, event);
  else if (tag?.for === 'hook') handleHookReply(me, io, tag, event);
  else if (tag?.for === 'renewal') handleRenewalReply(me, io, tag, event);
  else if (tag?.for === 'bootstrap' && me.bootstrap !== undefined) certificateRequested(me.bootstrap, io, event);
}
