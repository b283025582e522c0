const EVERY_ADDRESS = /^https?:\/\/(?:0\.0\.0\.0|\[::\])(?:[:/]|$)/;

/**
 * A link for a message. It is empty where it wouldn't work: Quorate listens on every address, and nobody has said which
 * one people open. Its own addresses are no answer, because those of a container can't be reached.
 * @param base `self.external_url` or the listening address, without a slash at the end; may be empty
 */
export const linkTo = (base: string, path = ''): string =>
  base === '' || EVERY_ADDRESS.test(base) ? '' : base + path;
