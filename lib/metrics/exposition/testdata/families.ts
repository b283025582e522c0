import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

type Write = (out: BinaryWriter) => void;
export const inside =
  (field: number, ...parts: readonly Write[]): Write =>
  (out) => {
    out.tag(field, WireType.LengthDelimited).fork();
    for (const part of parts) part(out);
    out.join();
  };
export const double =
  (field: number, value: number): Write =>
  (out) =>
    void out.tag(field, WireType.Bit64).double(value);
const text =
  (field: number, value: string): Write =>
  (out) =>
    void out.tag(field, WireType.LengthDelimited).string(value);
export const uint =
  (field: number, value: number): Write =>
  (out) =>
    void out.tag(field, WireType.Varint).uint64(value);
export const sint =
  (field: number, value: number): Write =>
  (out) =>
    void out.tag(field, WireType.Varint).sint64(value);
export const label = (name: string, value: string): Write => inside(1, text(1, name), text(2, value));
export const span = (field: number, offset: number, length: number): Write =>
  inside(field, sint(1, offset), uint(2, length));

/** Families as `io.prometheus.client.MetricFamily`, each with its length before it. */
export const bodyOf = (...families: readonly (readonly Write[])[]): Uint8Array => {
  const out = new BinaryWriter();
  for (const parts of families) {
    out.fork();
    for (const part of parts) part(out);
    out.join();
  }
  return out.finish();
};
export const [COUNTER, SUMMARY, HISTOGRAM, GAUGE_HISTOGRAM] = [0, 2, 4, 5];
export const family = (name: string, type: number, ...metrics: readonly Write[]): readonly Write[] => [
  text(1, name),
  text(2, `What ${name} is`),
  uint(3, type),
  ...metrics,
];

export const exemplar = (field: number, trace: string, value: number, seconds: number | null): Write =>
  inside(
    field,
    label('trace_id', trace),
    double(2, value),
    ...(seconds === null ? [] : [inside(3, uint(1, seconds), uint(2, 250_000_000))]),
  );
const bucket = (bound: number, count: number, ...more: readonly Write[]): Write =>
  inside(3, uint(1, count), double(2, bound), ...more);

/** Classic buckets, and native ones of schema 0: 2 observations in (1, 2], 1 in (4, 8], 1 in the zero bucket. */
export const CLASSIC = [uint(1, 4), double(2, 9.5), bucket(1, 1), bucket(2, 3, exemplar(3, 'c', 1.5, 7))];
export const NATIVE_PARTS = [
  sint(5, 0),
  double(6, 0.001),
  uint(7, 1),
  span(12, 1, 1),
  span(12, 1, 1),
  sint(13, 2),
  sint(13, -1),
];

export const PROTOBUF_TYPE =
  'application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited';

/** A target with one native histogram, `latency`. */
export const histogramBody = (unit = ''): Uint8Array =>
  bodyOf(family('latency', HISTOGRAM, inside(4, inside(7, uint(1, 4), double(2, 9.5), ...NATIVE_PARTS)), text(5, unit)));
