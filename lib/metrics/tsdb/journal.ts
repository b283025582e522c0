import { Reader, Writer } from './byte-stream.ts';
import { decodeHistograms, encodeHistograms } from './journal-histograms.ts';
import { readDoubles, writeDoubles } from './planes.ts';
import { decodeRowChanges } from './row-journal.ts';
import type { Changes } from './segment.ts';

/** Records of earlier versions start with the number of their scrapes as an integer, which isn't negative. */
const COLUMNS = Uint8Array.of(0xff, 0xff, 0xff, 0xff);

/** What a change usually takes. */
const CHANGE_BYTES = 12;

/** Writes integers that are mostly close to the one before. */
const writeInts = (out: Writer, ints: Int32Array): void => {
  let before = 0;
  for (let i = 0; i < ints.length; i += 1) {
    const int = ints[i] ?? 0;
    out.signed(int - before);
    before = int;
  }
};
const readInts = (reader: Reader, ints: Int32Array): Int32Array => {
  let before = 0;
  for (let i = 0; i < ints.length; i += 1) {
    before += reader.signed();
    ints[i] = before;
  }
  return ints;
};

/** Reads columns into one buffer, one after the other: creating a buffer for each takes longer than filling it. */
const columnsOf = (reader: Reader, memory: ArrayBuffer) => {
  let used = 0;
  const reserve = (bytes: number): number => {
    const from = used;
    used += 8 * Math.ceil(bytes / 8);
    return from;
  };
  return {
    ints: (count: number) => readInts(reader, new Int32Array(memory, reserve(4 * count), count)),
    doubles: (count: number) => readDoubles(reader, new Float64Array(memory, reserve(8 * count), count)),
  };
};

/** Encodes a journal record column by column, so that it compresses well. */
export const encodeChanges = ({ fresh, anchors, clocks, log, own }: Changes): Uint8Array => {
  const out = new Writer(1024 + CHANGE_BYTES * (log.ref.length + own.ref.length + anchors.ref.length));
  out.room(COLUMNS.length).set(COLUMNS);
  out.byte(fresh ? 1 : 0);
  for (const count of [clocks.length, log.ref.length, own.ref.length, anchors.ref.length]) out.varint(count);
  writeInts(
    out,
    Int32Array.from(clocks, ({ clock }) => clock),
  );
  writeDoubles(
    out,
    Float64Array.from(clocks, ({ at }) => at),
  );
  for (const { down } of clocks) out.byte(down ? 1 : 0);
  writeInts(out, log.ref);
  writeInts(out, log.ordinal);
  writeDoubles(out, log.value);
  writeInts(out, own.ref);
  writeDoubles(out, own.at);
  writeDoubles(out, own.value);
  out.room(own.stale.length).set(own.stale);
  writeInts(out, anchors.ref);
  writeDoubles(out, anchors.value);
  for (const column of [log, own, anchors]) encodeHistograms(out, column.histograms);
  return out.bytes().slice(); // without the unused end, which would be sent to another thread, too
};

/**
 * @param spare holds the columns if it is large enough, so they are only valid until it is used again
 * @throws RangeError if the record isn't as long as it says
 */
export const decodeChanges = (bytes: Uint8Array, spare = new ArrayBuffer(0)): Changes => {
  if (COLUMNS.some((byte, i) => bytes[i] !== byte)) return decodeRowChanges(bytes);
  const reader = new Reader(bytes, COLUMNS.length);
  const most = 2 * bytes.length; // no change takes twice as much in memory
  const { ints, doubles } = columnsOf(reader, spare.byteLength >= most ? spare : new ArrayBuffer(most));
  const fresh = reader.byte() === 1;
  const [clockCount, logCount, ownCount, anchorCount] = [
    reader.varint(),
    reader.varint(),
    reader.varint(),
    reader.varint(),
  ];
  const [clockIds, instants] = [ints(clockCount), doubles(clockCount)];
  const clocks = Array.from(clockIds, (clock, i) => ({
    clock,
    at: instants[i] ?? 0,
    down: reader.byte() === 1,
  }));
  const log = {
    ref: ints(logCount),
    ordinal: ints(logCount),
    value: doubles(logCount),
  };
  const own = {
    ref: ints(ownCount),
    at: doubles(ownCount),
    value: doubles(ownCount),
    stale: reader.take(ownCount).slice(),
  };
  const anchors = { ref: ints(anchorCount), value: doubles(anchorCount) };
  const changes = {
    fresh,
    clocks,
    log: { ...log, histograms: decodeHistograms(reader) },
    own: { ...own, histograms: decodeHistograms(reader) },
    anchors: { ...anchors, histograms: decodeHistograms(reader) },
  };
  if (!reader.isAtEnd) throw new RangeError('a journal record is longer than it says');
  return changes;
};
