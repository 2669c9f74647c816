/** Long enough to notice a wrong commit on the next day. It is not the default, so Convoy writes it into the Releases that it prints. */
export const ADVISED_GRACE = '24h';

export const PRUNE_WITH_GRACE = { orphaned: true, grace: ADVISED_GRACE } as const;
