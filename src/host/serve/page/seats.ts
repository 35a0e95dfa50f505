/**
 * The seats of a room, one for each browser. A seat keeps its guesses while its phone sleeps. When the room is full, a newcomer gets the seat of somebody
 * who has left, or one from the address that holds the most, so that one machine cannot lock the others out.
 */
export interface Seat {
  readonly isPresent: boolean;
  /** The chosen option by step. */
  readonly guesses: Map<string, number>;
  readonly solved: Set<string>;
  /** The links of an incident. */
  readonly found: Set<number>;
}

export interface Seats<Connection> {
  /** @returns undefined if the room is full */
  take(name: string, address: string, connection: Connection): Seat | undefined;
  leave(name: string, connection: Connection): void;
  all(): Iterable<Seat>;
}

interface TakenSeat<Connection> extends Seat {
  readonly address: string;
  /** One for each tab, oldest first. */
  readonly connections: Set<Connection>;
}

const maxTabs = 3;

/** @param dismiss  closes a connection that has lost its seat */
export function createSeats<Connection>(count: number, dismiss: (connection: Connection) => void): Seats<Connection> {
  const seats = new Map<string, TakenSeat<Connection>>();

  /** @returns the name of the seat to free for a newcomer from this address */
  const seatToFree = (address: string): string | undefined => {
    const byAddress = new Map<string, string[]>();
    for (const [name, seat] of seats) {
      if (!seat.isPresent) return name;
      const names = byAddress.get(seat.address) ?? [];
      names.push(name);
      byAddress.set(seat.address, names);
    }
    const [most = []] = [...byAddress.values()].sort((a, b) => b.length - a.length);
    return most.length > (byAddress.get(address)?.length ?? 0) + 1 ? most.at(-1) : undefined;
  };
  const addSeat = (name: string, address: string) => {
    if (seats.size >= count) {
      const freed = seatToFree(address);
      if (freed === undefined) return undefined;
      for (const connection of seats.get(freed)?.connections ?? []) dismiss(connection);
      seats.delete(freed);
    }
    const seat: TakenSeat<Connection> = {
      address,
      connections: new Set(),
      guesses: new Map(),
      solved: new Set(),
      found: new Set(),
      get isPresent() {
        return this.connections.size > 0;
      },
    };
    seats.set(name, seat);
    return seat;
  };

  return {
    take(name, address, connection) {
      const seat = seats.get(name) ?? addSeat(name, address);
      seat?.connections.add(connection);
      for (const oldest of [...(seat?.connections ?? [])].slice(0, -maxTabs)) {
        seat?.connections.delete(oldest);
        dismiss(oldest);
      }
      return seat;
    },
    leave: (name, connection) => void seats.get(name)?.connections.delete(connection),
    all: () => seats.values(),
  };
}
