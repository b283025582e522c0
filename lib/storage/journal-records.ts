import { crc32 } from 'node:zlib';

/** The length and the checksum before each record. */
const HEADER_BYTES = 8;

/** A record as it is written to a journal. It must not be empty. */
export const framed = (record: Uint8Array): Uint8Array[] => {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt32LE(record.length, 0);
  header.writeUInt32LE(crc32(record), 4);
  return [header, record];
};

/** Where a record that begins here would end; null: none fits. Zeros would pass for empty records. */
const endOf = (file: Buffer, at: number): number | null => {
  const length = at + HEADER_BYTES <= file.length ? file.readUInt32LE(at) : 0;
  return length > 0 && at + HEADER_BYTES + length <= file.length ? at + HEADER_BYTES + length : null;
};

const recordAt = (file: Buffer, at: number): Uint8Array | null => {
  const end = endOf(file, at);
  const record = end === null ? null : file.subarray(at + HEADER_BYTES, end);
  return record !== null && crc32(record) === file.readUInt32LE(at + 4) ? record : null;
};

/** Checksums of long candidates would take minutes, so those must also end where another record could begin. */
const SHORT_BYTES = 4096;

/** Where the first intact record after a damaged one begins, whose length may be wrong, too. */
const nextIntact = (file: Buffer, damagedAt: number): number => {
  const claimed = endOf(file, damagedAt);
  if (claimed !== null && recordAt(file, claimed) !== null) return claimed;
  for (let at = damagedAt + 1; at < file.length; at += 1) {
    const end = endOf(file, at);
    const isLikely =
      end !== null && (end - at < SHORT_BYTES || end === file.length || endOf(file, end) !== null);
    if (isLikely && recordAt(file, at) !== null) return at;
  }
  return file.length;
};

/**
 * The intact records of a journal.
 * @returns also the number of damaged parts, including an incomplete record at the end, as after a power failure
 */
export const readRecords = (
  file: Buffer,
): { readonly records: readonly Uint8Array[]; readonly damaged: number } => {
  const records: Uint8Array[] = [];
  let damaged = 0;
  for (let at = 0; at < file.length;) {
    const record = recordAt(file, at);
    if (record === null) damaged += 1;
    else records.push(record);
    at = record === null ? nextIntact(file, at) : at + HEADER_BYTES + record.length;
  }
  return { records, damaged };
};

/** The content of a journal without damaged records, and without the one that was being written when it was read. */
export const completeRecords = (file: Buffer): Buffer =>
  Buffer.concat(readRecords(file).records.flatMap(framed));
