/** The way of a connection's first packet and of its answer, as data. `why`, `trace packet` and the picture read it. */

/** IP address (canonical text) and port. */
export interface Endpoint {
  readonly ip: string;
  readonly port: number;
}

export interface RoundTrip<Hop = PacketHop> {
  readonly there: Leg<Hop>;
  /** Undefined if the packet did not arrive. */
  readonly back: Leg<Hop> | undefined;
}

export type Direction = keyof RoundTrip;

export interface Leg<Hop = PacketHop> {
  /** As the sender addresses the packet, before any translation. */
  readonly source: Endpoint;
  readonly destination: Endpoint;
  /** The last one is `arrived` or `lost`. */
  readonly hops: readonly Hop[];
  /** Set if small packets arrive, but not the largest that the sender sends. */
  readonly bottleneck?: Bottleneck | undefined;
}

/** An interface that drops large packets without telling their sender. */
export interface Bottleneck {
  readonly host: string;
  readonly device: string;
  readonly mtu: number;
  /** Of the largest IP packet that the sender sends. */
  readonly packetBytes: number;
  /** What a tunnel adds to it; else 0. */
  readonly overheadBytes: number;
}

/** The machine's end of a pod's cable. */
export interface Plug {
  readonly device: string;
  /** Undefined if the machine has a route to the pod instead. */
  readonly bridge?: string | undefined;
}

export type PacketHop = { readonly host: string } & PacketStep;

export type PacketStep =
  /** It comes out of the sending pod's veth. */
  | ({ readonly kind: 'fromPod' } & Plug)
  /** Both pods are on this bridge, so the machine's routes play no part. */
  | { readonly kind: 'switched'; readonly bridge: string; readonly isFiltered: boolean }
  /** Rules have matched it, and have let it pass unchanged. */
  | { readonly kind: 'passed'; readonly table: string; readonly hook: string }
  /** `isKnown`: conntrack translates it like the first packet of its connection, without a rule. */
  | { readonly kind: 'dnat'; readonly hook: string; readonly to: Endpoint; readonly isKnown: boolean }
  | { readonly kind: 'snat'; readonly target: 'MASQUERADE' | 'SNAT'; readonly from: Endpoint; readonly to: Endpoint }
  | RouteStep
  /** The hops up to `unwrapped` are those of the outer packet. */
  | {
      readonly kind: 'wrapped';
      readonly tunnel: 'vxlan' | 'ipip';
      readonly device: string;
      readonly source: Endpoint;
      /** Its port is 0 in IP-in-IP. */
      readonly destination: Endpoint;
    }
  | { readonly kind: 'unwrapped'; readonly device: string }
  /** It crosses the machines' network to the machine `to`. The MTUs are those of the two network cards. */
  | {
      readonly kind: 'wire';
      readonly device: string;
      readonly to: string;
      readonly mtu: number;
      readonly mtuThere: number;
    }
  /** `plug` is undefined for a process of the machine, and for a pod that calls itself. */
  | {
      readonly kind: 'arrived';
      readonly isPod: boolean;
      readonly plug: Plug | undefined;
      readonly source: Endpoint;
      readonly destination: Endpoint;
    }
  | { readonly kind: 'lost'; readonly loss: Loss };

export interface RouteStep {
  readonly kind: 'route';
  readonly destination: string;
  /** The range of the route that matches; `0.0.0.0/0` or `::/0` if it is the default one. */
  readonly range: string;
  /** Undefined if the destination is on the link. */
  readonly via: string | undefined;
  readonly device: string;
}

export type Loss =
  /** The sending pod has no veth, or its veth no bridge. */
  | { readonly kind: 'unplugged'; readonly ip: string; readonly hasVeth: boolean }
  /** No pod with this address is connected to the machine. */
  | { readonly kind: 'noPod'; readonly ip: string }
  /** The sender has no route for it, or no address of its family, so it is never sent. */
  | { readonly kind: 'networkUnreachable'; readonly ip: string }
  | { readonly kind: 'noRoute'; readonly ip: string }
  /** The default route has led it to the gateway, behind which nothing lies. */
  | { readonly kind: 'beyondGateway'; readonly ip: string }
  | { readonly kind: 'blackhole'; readonly range: string }
  | { readonly kind: 'martian'; readonly ip: string }
  | { readonly kind: 'forwardingOff'; readonly family: 4 | 6 }
  /** A pod calls itself through a Service, and no rule replaces its source address. */
  | { readonly kind: 'noHairpinMasquerade'; readonly ip: string }
  /** The bridge does not send a packet back to the port from which it came. */
  | { readonly kind: 'hairpinModeOff'; readonly device: string }
  /** No machine has the address of the next hop. */
  | { readonly kind: 'noNeighbour'; readonly ip: string }
  /** The next machine is off, or the link to it is cut. */
  | { readonly kind: 'noAnswer'; readonly machine: string }
  | { readonly kind: 'loop' }
  /** A VXLAN interface lacks the ARP entry of the next hop, or the forwarding entry of its MAC address. */
  | { readonly kind: 'noTunnelEntry'; readonly table: 'neighbour' | 'forwarding'; readonly key: string }
  /** The outer packet arrives, but no interface unwraps it. */
  | { readonly kind: 'noTunnelEnd' }
  /** `rule` is `FORWARD rule 3` or `FORWARD policy`; it is empty if none can be named. */
  | {
      readonly kind: 'filtered';
      readonly verdict: 'DROP' | 'REJECT';
      readonly table: string;
      readonly hook: string;
      readonly rule: string;
    }
  | { readonly kind: 'conntrackFull' }
  /** The answer arrives with another source address than the caller has called, so the caller discards it. */
  | { readonly kind: 'strangeAnswer'; readonly source: Endpoint };
