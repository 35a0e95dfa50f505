import type { Frame, PodTile, Some, Statement } from '../frame.ts';

export interface PacketCloseUp extends Frame {
  readonly of: 'packet';
  /** From the caller to the Service's chain, or to where the packet is refused. */
  readonly steps: readonly PacketStep[];
  readonly branches: Some<Branch>;
  /** The latest request, if it took a way that is drawn. */
  readonly request: (Statement & { readonly id: number }) | undefined;
}

export interface PacketStep {
  readonly shape: 'caller' | 'chain' | 'end' | 'service';
  readonly name: string;
  readonly about: string;
}

export interface Branch {
  /** The probability in its rule: `0.33`. */
  readonly chance: string;
  /** This branch's share of all connections: `33 %`. */
  readonly share: string;
  /** `KUBE-SEP-…`; empty if it has no chain of its own. */
  readonly chain: string;
  /** `DNAT 10.244.1.2:80` */
  readonly target: string;
  readonly pod: PodTile;
  readonly state: 'current' | 'missing' | 'stale';
  readonly remark: string;
  readonly isLit: boolean;
}
