/** How the files of each type begin. Browsers run no script of an SVG file in an `<img>`. */
const STARTS: Readonly<Record<string, (bytes: string) => boolean>> = {
  png: (bytes) => bytes.startsWith('\x89PNG'),
  jpeg: (bytes) => bytes.startsWith('\xff\xd8\xff'),
  gif: (bytes) => bytes.startsWith('GIF8'),
  webp: (bytes) => bytes.startsWith('RIFF') && bytes.startsWith('WEBP', 8),
  'svg+xml': (bytes) => bytes.includes('<svg'),
};

/** Whether a `data:` URL has an image of the type that it names. */
export const isImageUrl = (url: string): boolean => {
  const [, type = '', data = ''] =
    /^data:image\/(png|jpeg|gif|webp|svg\+xml);base64,([\w+/]+={0,2})$/.exec(url) ?? [];
  try {
    return STARTS[type]?.(atob(data)) ?? false;
  } catch {
    return false; // not base64
  }
};
