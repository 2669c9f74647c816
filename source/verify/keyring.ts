// Joins copies of an OpenPGP key. gpgv reads only the first, and so would miss a revocation or an extension in another file.

const SIGNATURE = 2;
const PRIMARY_KEY = 6;
const SUBKEY = 14;

export interface Packet {
  tag: number;
  /** With its header. */
  whole: Buffer;
  body: Buffer;
}

/** The signatures of each component of a key: of the key itself, of a user ID, or of a subkey. */
type Key = Map<string, { packet: Packet; signatures: Packet[] }>;

/** @param blocks the packets of exported keys, and of revocation certificates */
export function mergedKeyring(blocks: readonly (readonly Packet[])[]): Buffer {
  const keys = new Map<string, Key>();
  const certificates: Packet[] = [];
  for (const packets of blocks) {
    let key: Key | undefined;
    let signatures = certificates;
    for (const packet of packets) {
      const id = `${packet.tag} ${packet.body.toString('base64')}`;
      if (packet.tag === PRIMARY_KEY) key = keys.getOrInsertComputed(id, () => new Map());
      if (packet.tag === SIGNATURE) signatures.push(packet);
      else if (key !== undefined)
        ({ signatures } = key.getOrInsertComputed(id, () => ({ packet, signatures: [] })));
    }
  }
  return Buffer.concat(
    [...keys.values()].flatMap((key) => packetsOf(key, certificates)).map(({ whole }) => whole),
  );
}

/** Each key gets all revocation certificates: gpgv ignores those that another key has made. Subkeys have to come last. */
function packetsOf(key: Key, certificates: readonly Packet[]): Packet[] {
  const isSubkey = ({ packet }: { packet: Packet }): number => Number(packet.tag === SUBKEY);
  return [...key.values()]
    .sort((a, b) => isSubkey(a) - isSubkey(b))
    .flatMap(({ packet, signatures }) => [
      packet,
      ...(packet.tag === PRIMARY_KEY ? certificates : []),
      ...signatures,
    ]);
}

/** RFC 9580, 4.2. Keys have no packets of partial or open length. @returns undefined if the bytes are something else */
export function packetsIn(bytes: Buffer): Packet[] | undefined {
  const packets: Packet[] = [];
  for (let rest = bytes; rest.length > 0;) {
    const header = headerOf(rest);
    if (header === undefined || header.size + header.length > rest.length) return undefined;
    const whole = rest.subarray(0, header.size + header.length);
    packets.push({ tag: header.tag, whole, body: whole.subarray(header.size) });
    rest = rest.subarray(whole.length);
  }
  return packets;
}

function headerOf(bytes: Buffer): { tag: number; size: number; length: number } | undefined {
  const padded = Buffer.concat([bytes.subarray(0, 6)], 6);
  const [first = 0, second = 0, third = 0] = padded;
  if (first < 0x80) return undefined;
  if (first < 0xc0) {
    const digits = [1, 2, 4][first & 3];
    return digits === undefined
      ? undefined
      : { tag: (first >> 2) & 15, size: 1 + digits, length: padded.readUIntBE(1, digits) };
  }
  const tag = first & 63;
  if (second < 192) return { tag, size: 2, length: second };
  if (second < 224) return { tag, size: 3, length: ((second - 192) << 8) + third + 192 };
  return second === 255 ? { tag, size: 6, length: padded.readUInt32BE(2) } : undefined;
}
