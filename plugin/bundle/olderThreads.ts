import threads from 'node:worker_threads';

// Node 20 lacks this function. undici only uses it to keep its objects from being cloned.
(threads as { markAsUncloneable?: unknown }).markAsUncloneable ??= (): void => undefined;
