import { Reader, Writer } from './byte-stream.ts';
import { decodeHistograms, encodeHistograms } from './journal-histograms.ts';
import { readPlanes, writePlanes } from './planes.ts';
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
const readInts = (reader: Reader, count: number): Int32Array => {
  reader.expect(count);
  const ints = new Int32Array(count);
  let before = 0;
  for (let i = 0; i < count; i += 1) {
    before += reader.signed();
    ints[i] = before;
  }
  return ints;
};
const writeDoubles = (out: Writer, values: Float64Array): void =>
  writePlanes(out, new Uint32Array(values.buffer, values.byteOffset, 2 * values.length), 8);
const readDoubles = (reader: Reader, count: number): Float64Array =>
  new Float64Array(readPlanes(reader, count, 8).buffer);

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

/** @throws RangeError if the record isn't as long as it says */
export const decodeChanges = (bytes: Uint8Array): Changes => {
  if (COLUMNS.some((byte, i) => bytes[i] !== byte)) return decodeRowChanges(bytes);
  const reader = new Reader(bytes, COLUMNS.length);
  const fresh = reader.byte() === 1;
  const [clockCount, logCount, ownCount, anchorCount] = [
    reader.varint(),
    reader.varint(),
    reader.varint(),
    reader.varint(),
  ];
  const [clockIds, instants] = [readInts(reader, clockCount), readDoubles(reader, clockCount)];
  const clocks = Array.from(clockIds, (clock, i) => ({
    clock,
    at: instants[i] ?? 0,
    down: reader.byte() === 1,
  }));
  const log = {
    ref: readInts(reader, logCount),
    ordinal: readInts(reader, logCount),
    value: readDoubles(reader, logCount),
  };
  const own = {
    ref: readInts(reader, ownCount),
    at: readDoubles(reader, ownCount),
    value: readDoubles(reader, ownCount),
    stale: reader.take(ownCount).slice(),
  };
  const anchors = { ref: readInts(reader, anchorCount), value: readDoubles(reader, anchorCount) };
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
