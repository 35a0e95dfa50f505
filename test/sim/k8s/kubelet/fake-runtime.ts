/** A container runtime that runs no programs. A container with the command `exit N` exits at once; others run until the test or the kubelet ends them. */

import type {
  ContainerEvent,
  CriContainer,
  CriImage,
  CriRequest,
  Sandbox,
  SandboxConfig,
} from '../../../../src/sim/k8s/api/protocols/cri.ts';
import { nodeMemory, podBytes } from '../../../../src/sim/k8s/api/protocols/node-memory.ts';
import type { CallId, Io } from '../../../../src/sim/kernel/io.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';

/** All pods have this address. */
export const POD_IP = '10.244.1.2';

export const imageNamed = (name: string, more: Partial<CriImage> = {}): CriImage => ({
  id: `id-${name}`,
  repoTags: [name],
  repoDigests: [`digest-${name}`],
  sizeBytes: 1_000,
  pinned: false,
  user: '',
  ...more,
});

type Later = (seconds: number, action: (io: Io) => void) => void;

/** Its maps of settings are by the container's name. */
export class FakeRuntime {
  readonly sandboxes = new Map<string, Sandbox>();
  readonly containers = new Map<string, CriContainer>();
  readonly requests: (CriRequest & { readonly second: number })[] = [];
  /** Method → its error. */
  readonly errors = new Map<string, string>();
  /** Method → seconds until it is handled. */
  readonly delays = new Map<string, number>();
  /** Seconds from SIGTERM to the exit; by default none. */
  readonly stopSeconds = new Map<string, number>();
  readonly memoryBytes = new Map<string, number>();
  readonly layerBytes = new Map<string, number>();
  /** Commands that exit with status 1. `hang` never ends, and all others succeed. */
  readonly failing = new Set(['false']);
  images = [imageNamed('app:1')];
  isNetworkReady = true;
  eventStream: CallId = 0;
  private count = 0;
  private readonly later: Later;

  constructor(later: Later) {
    this.later = later;
  }

  serve(io: Io, call: CallId, request: CriRequest): void {
    this.requests.push({ ...request, second: io.now / SECOND });
    const answer = (own: Io) => {
      const error = this.errors.get(request.method);
      const result = error === undefined ? this.handle(own, call, request) : { ok: false, error };
      if (result !== undefined) own.reply(call, { ok: true, ...result });
    };
    if (this.delays.has(request.method)) this.later(this.delays.get(request.method)!, answer);
    else answer(io);
  }

  exit(io: Io, id: string, exitCode: number): void {
    if (this.containers.get(id)?.state !== 'CONTAINER_RUNNING') return;
    const reason = exitCode === 0 ? 'Completed' : 'Error';
    this.change(io, id, { state: 'CONTAINER_EXITED', exitCode, reason, finishedAtMs: io.wallMs() });
  }

  change(io: Io, id: string, fields: Partial<CriContainer>): void {
    const container = { ...this.containers.get(id)!, ...fields };
    this.containers.set(id, container);
    this.chargeMemory(io);
    this.announce(io, { type: 'CONTAINER_CHANGED', podUid: container.podUid, id });
  }

  /** Writes `memoryBytes` into the kernel's counters, as the shims do. */
  chargeMemory(io: Io): void {
    const memory = nodeMemory(io);
    memory.pods.clear();
    for (const { id, podUid, state, config } of this.containers.values()) {
      const idleBytes = state === 'CONTAINER_RUNNING' ? (this.memoryBytes.get(config.name) ?? 0) : 0;
      const charge = {
        id,
        process: '',
        oomScoreAdjust: 0,
        limitBytes: 0,
        idleBytes,
        allocated: new Map(),
        fileBytes: 0,
      };
      const containers = new Map([[id, charge]]);
      memory.pods.set(id, { uid: podUid, containers, leftBytes: 0, killed: new Set() });
    }
    memory.podsBytes = [...memory.pods.values()].reduce((sum, pod) => sum + podBytes(pod), 0);
  }

  runSandbox(io: Io, config: SandboxConfig): Sandbox {
    const ip = config.hostNetwork ? '' : POD_IP;
    const sandbox = { id: `sandbox-${++this.count}`, config, state: 'SANDBOX_READY', createdAtMs: 0, ip } as const;
    this.sandboxes.set(sandbox.id, sandbox);
    if (config.isManual) this.announce(io, { type: 'MANUAL_SANDBOX_STARTED', podUid: config.uid, id: sandbox.id });
    return sandbox;
  }

  stopSandbox(io: Io, id: string): void {
    const sandbox = this.sandboxes.get(id);
    if (sandbox?.state !== 'SANDBOX_READY') return;
    this.sandboxes.set(id, { ...sandbox, state: 'SANDBOX_NOTREADY', ip: '' });
    for (const container of this.containers.values()) if (container.sandboxId === id) this.exit(io, container.id, 137);
    this.announce(io, { type: 'SANDBOX_STOPPED', podUid: sandbox.config.uid, id });
  }

  private announce(io: Io, event: ContainerEvent): void {
    if (io.isOpen(this.eventStream)) io.push(this.eventStream, event);
  }

  /** @returns undefined if the answer comes later, or never */
  private handle(io: Io, call: CallId, request: CriRequest): object | undefined {
    const podUid = 'podUid' in request ? request.podUid : undefined;
    const containers = [...this.containers.values()].filter((each) => (podUid ?? each.podUid) === each.podUid);
    switch (request.method) {
      case 'Status': {
        const network = { type: 'NetworkReady', status: this.isNetworkReady, reason: 'NoPlugin', message: 'no CNI' };
        return { conditions: [{ type: 'RuntimeReady', status: true }, network], runtimeHandlers: [''] };
      }
      case 'GetContainerEvents':
        this.eventStream = call;
        return undefined;
      case 'ListPodSandbox':
        return { items: [...this.sandboxes.values()] };
      case 'RunPodSandbox':
        return { sandbox: this.runSandbox(io, request.config) };
      case 'PodSandboxStatus': {
        const sandbox = this.sandboxes.get(request.id);
        return sandbox ? { sandbox } : { ok: false, error: 'rpc error: code = NotFound desc = no sandbox' };
      }
      case 'StopPodSandbox':
        this.stopSandbox(io, request.id);
        return {};
      case 'RemovePodSandbox':
        this.sandboxes.delete(request.id);
        for (const { id, sandboxId } of containers) if (sandboxId === request.id) this.containers.delete(id);
        return {};
      case 'ListContainers':
        return { containers };
      case 'ListContainerStats':
        return { stats: containers.filter(({ state }) => state === 'CONTAINER_RUNNING').map(this.statsOf, this) };
      case 'ListImages':
        return { images: this.images };
      case 'ImageStatus':
        return { image: this.images.find(({ repoTags }) => repoTags.includes(request.image)) };
      case 'PullImage': {
        const image = imageNamed(request.image);
        this.images = [...this.images.filter(({ id }) => id !== image.id), image];
        return { image, imageRef: image.id };
      }
      case 'RemoveImage':
        this.images = this.images.filter(({ id }) => id !== request.image);
        return {};
      default:
        return this.handleContainer(io, call, request);
    }
  }

  private handleContainer(io: Io, call: CallId, request: CriRequest): object | undefined {
    if (request.method === 'CreateContainer') {
      const { config, sandboxId } = request;
      const id = `${config.name}-${config.attempt}-${++this.count}`;
      const podUid = this.sandboxes.get(sandboxId)?.config.uid;
      if (podUid === undefined) return { ok: false, error: 'rpc error: code = NotFound desc = no sandbox' };
      const times = { createdAtMs: io.wallMs(), startedAtMs: 0, finishedAtMs: 0 };
      const result = { exitCode: 0, reason: '', message: '', process: '' };
      this.containers.set(id, { id, sandboxId, podUid, config, state: 'CONTAINER_CREATED', ...times, ...result });
      return { id };
    }
    const container = 'id' in request ? this.containers.get(request.id) : undefined;
    if (container === undefined) return { ok: false, error: 'rpc error: code = NotFound desc = no container' };
    const { id, config } = container;
    switch (request.method) {
      case 'StartContainer':
        this.change(io, id, { state: 'CONTAINER_RUNNING', startedAtMs: io.wallMs() });
        if (config.command[0] === 'exit') this.exit(io, id, Number(config.command[1]));
        return {};
      case 'StopContainer': {
        const seconds = this.stopSeconds.get(config.name) ?? 0;
        this.later(Math.min(seconds, request.timeoutSeconds), (own) => {
          this.exit(own, id, seconds > request.timeoutSeconds ? 137 : 0);
          own.reply(call, { ok: true });
        });
        return undefined;
      }
      case 'UpdateContainerResources':
        this.containers.set(id, { ...container, config: { ...config, ...request } });
        return {};
      case 'RemoveContainer':
        this.containers.delete(id);
        return {};
      case 'Exec':
      case 'ExecSync': {
        const [program = ''] = request.command;
        if (request.method === 'Exec') for (const item of [{ stdout: 'out' }, { stderr: 'err' }]) io.push(call, item);
        const exitCode = Number(this.failing.has(program));
        return program === 'hang' ? undefined : { exitCode, stdout: 'out ', stderr: 'err' };
      }
      default:
        return request.method === 'Attach' && !request.keepsStdin ? { exitCode: 0, isDetached: true } : undefined;
    }
  }

  private statsOf({ id, config: { name, labels }, startedAtMs }: CriContainer): object {
    const [memoryBytes = 0, writableLayerBytes] = [this.memoryBytes.get(name), this.layerBytes.get(name)];
    return { id, labels, startedAtMs, cpuSeconds: 1, memoryBytes, writableLayerBytes };
  }
}
