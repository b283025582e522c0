/** The default name of the write check's index, and the id of its document. */
export const OWN_INDEX = 'quorate-write-check';

/**
 * Replicas only where there are nodes for them, so that the index doesn't turn a small cluster yellow.
 * @param isHidden then wildcards don't find it, and templates for all indices don't apply to it
 */
export const definitionOf = (isHidden: boolean): string =>
  JSON.stringify({
    settings: {
      number_of_shards: 1,
      auto_expand_replicas: '0-2',
      'translog.flush_threshold_size': '1mb',
      ...(isHidden && { hidden: true }),
    },
    mappings: { dynamic: false },
  });
