import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

import { writeLabels } from '#lib/metrics/remote-write/encode-request.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';

const SPECIAL = /[\\.+*?()|[\]{}^$]/g;

/**
 * Selects one series. Prometheus reads `=` with the value of an external label as "has no such label", so values are
 * sent as patterns.
 * @param names the labels of all series of its metric
 */
export const exactMatchers = (labels: Labels, names: Iterable<string>): Matcher[] =>
  Array.from(names, (name) => {
    const value = labelOf(labels, name);
    return value === '' || name === '__name__'
      ? { name, op: '=', value }
      : { name, op: '=~', value: value.replaceAll(SPECIAL, '\\$&') };
  });

/** Splits a message into the values of its first field, which encoders write first, and the rest. */
const split = (message: Uint8Array): { readonly first: Uint8Array[]; readonly rest: Uint8Array } => {
  const reader = new BinaryReader(message);
  const first: Uint8Array[] = [];
  let end = 0;
  for (; end < message.length && reader.tag()[0] === 1; end = reader.pos) first.push(reader.bytes());
  return { first, rest: message.subarray(end) };
};

/**
 * Turns the response to one query for each series into requests of remote write 1.0, which may be concatenated. The
 * samples aren't decoded. The labels are replaced, because Prometheus adds its external ones.
 * @throws Error if the response is malformed, or isn't about these series
 */
export const asWriteRequests = (response: Uint8Array, series: readonly Labels[]): Uint8Array[] => {
  const results = split(response).first;
  if (results.length !== series.length)
    throw new Error(`${series.length} queries got ${results.length} results`);
  return results.flatMap((result, i) => {
    const found = split(result)
      .first.map((each) => split(each).rest)
      .filter(({ length }) => length > 0);
    if (found.length > 1) throw new Error(`several series match ${JSON.stringify(series[i])}`);
    return found.map((samples) => {
      const out = new BinaryWriter().tag(1, WireType.LengthDelimited).fork();
      writeLabels(out, series[i] ?? {});
      return out.raw(samples).join().finish();
    });
  });
};
