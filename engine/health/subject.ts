import type { KubeObject } from '../../api/object.ts';
import type { Assessment } from './assessment.ts';

/** How long a controller may need to write the first status of an object. */
const FIRST_STATUS_MS = 5 * 60_000;

const ANY_FIELD = 'x-kubernetes-preserve-unknown-fields';

/** Returns what a CustomResourceDefinition says about the status of a version; no facts if it is malformed. */
export function factsOf(definition: KubeObject, version: string): KindFacts {
  try {
    const versions = new Fields(definition, '').map('spec').list('versions');
    const own = versions.find((entry) => entry.text('name') === version);
    if (own?.map('subresources').has('status') !== true) return {};
    const schema = own.map('schema').map('openAPIV3Schema');
    const properties = schema.map('properties');
    // The API server removes what has no field.
    const status = properties.map('status');
    const hasFields = !status.map('properties').empty || [schema, status].some((one) => one.flag(ANY_FIELD));
    if (!hasFields) return {};
    return {
      statusWithinMs: FIRST_STATUS_MS,
      declaresConditions: status.map('properties').has('conditions'),
    };
  } catch (error) {
    if (error instanceof ShapeError) return {};
    throw error;
  }
}

/** Thrown if a field has an unexpected type or value. The health of such an object cannot be assessed. */
export class ShapeError extends Error {
  constructor(path: string, expected: string) {
    super(`${path} should be ${expected}`);
    this.name = 'ShapeError';
  }
}

/** Limits the time for reading malicious lists; real ones are shorter. */
const MAX_ENTRIES = 1000;
const RFC3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d)$/;
/** Some controllers write the generation as a string. */
const DECIMAL = /^\d{1,15}$/;

/**
 * Reads a map of an object whose fields may have any type. Null is treated as absent, as in the API server. A field
 * of an unexpected type throws ShapeError when it is read.
 */
export class Fields {
  readonly path: string;
  private readonly values: Readonly<Record<string, unknown>>;
  private keys: readonly string[] | undefined;

  /** @throws ShapeError if the value is neither a map nor absent */
  constructor(value: unknown, path: string) {
    if (value !== undefined && value !== null && (typeof value !== 'object' || Array.isArray(value)))
      throw new ShapeError(path, 'a map');
    this.values = (value ?? {}) as Record<string, unknown>;
    this.path = path;
  }

  get empty(): boolean {
    return this.names.length === 0;
  }

  get names(): readonly string[] {
    this.keys ??= Object.keys(this.values);
    return this.keys;
  }

  /** Returns the maps in a field that is a map or a list. */
  parts(name: string): Fields[] {
    const value = this.value(name);
    const entries: readonly unknown[] = Array.isArray(value) ? value.slice(0, MAX_ENTRIES) : [value];
    return entries
      .filter((entry) => typeof entry === 'object' && entry !== null && !Array.isArray(entry))
      .map((entry) => new Fields(entry, this.pathOf(name)));
  }

  has(name: string): boolean {
    return this.value(name) !== undefined;
  }

  /** Returns an empty map if the field is absent. */
  map(name: string): Fields {
    return new Fields(this.value(name), this.pathOf(name));
  }

  /** Returns `''` if the field is absent. */
  text(name: string): string {
    const value = this.value(name) ?? '';
    if (typeof value !== 'string') throw new ShapeError(this.pathOf(name), 'a string');
    return value;
  }

  /** Returns false if the field is absent. */
  flag(name: string): boolean {
    const value = this.value(name) ?? false;
    if (typeof value !== 'boolean') throw new ShapeError(this.pathOf(name), 'true or false');
    return value;
  }

  /** Returns undefined if the field is absent. */
  integer(name: string): number | undefined {
    const value = this.value(name);
    if (value === undefined) return undefined;
    if (typeof value !== 'number' || !Number.isSafeInteger(value))
      throw new ShapeError(this.pathOf(name), 'an integer');
    return value;
  }

  /** Returns an integer that is not negative. */
  count(name: string, absent = 0): number {
    const value = this.integer(name) ?? absent;
    if (value < 0) throw new ShapeError(this.pathOf(name), 'an integer of 0 or more');
    return value;
  }

  /**
   * Returns an integer, which may be written as a string, or undefined if the field is absent. It can be -1, which
   * some types use for "none".
   */
  generation(name: string): number | undefined {
    const value = this.value(name);
    return typeof value === 'string' && DECIMAL.test(value) ? Number(value) : this.integer(name);
  }

  /** Returns epoch milliseconds, or undefined if the field is absent. */
  time(name: string): number | undefined {
    const text = this.text(name);
    if (text === '') return undefined;
    const time = RFC3339.test(text) ? Date.parse(text) : NaN;
    if (Number.isNaN(time)) throw new ShapeError(this.pathOf(name), 'a time');
    return time;
  }

  /** Returns a list of maps, or an empty list if the field is absent. */
  list(name: string): Fields[] {
    return this.entries(name).map((entry, index) => {
      const path = `${this.pathOf(name)}[${index}]`;
      if (entry === null) throw new ShapeError(path, 'a map');
      return new Fields(entry, path);
    });
  }

  /** Returns a list of strings, or an empty list if the field is absent. */
  texts(name: string): string[] {
    return this.entries(name).map((entry, index) => {
      if (typeof entry !== 'string') throw new ShapeError(`${this.pathOf(name)}[${index}]`, 'a string');
      return entry;
    });
  }

  private entries(name: string): readonly unknown[] {
    const value = this.value(name) ?? [];
    if (!Array.isArray(value)) throw new ShapeError(this.pathOf(name), 'a list');
    if (value.length > MAX_ENTRIES)
      throw new ShapeError(this.pathOf(name), `a list of at most ${MAX_ENTRIES} items`);
    return value;
  }

  /** Returns the field as it is; undefined if it is absent or null. */
  value(name: string): unknown {
    return Object.hasOwn(this.values, name) ? (this.values[name] ?? undefined) : undefined;
  }

  private pathOf(name: string): string {
    return this.path === '' ? name : `${this.path}.${name}`;
  }
}

/** Facts that are needed to assess an object but are stored in other objects. */
export interface KindFacts {
  /** How long after its creation an object may have no status yet; undefined if the kind has no status subresource. */
  statusWithinMs?: number;
  /** Whether the schema of the status has conditions, so that a status without them is not complete. */
  declaresConditions?: boolean;
  /**
   * For PersistentVolumeClaims: StorageClasses that bind a claim when a pod first uses it (`WaitForFirstConsumer`).
   */
  lateBinding?: ReadonlySet<string>;
}

/** Names of kinds that do some work and are then done. */
const ENDING =
  /(?<!Cron|Scheduled|Scaled|Recurring)(Job|Run|Workflow|Backup|Restore|Build|Experiment|Import|Export|Migration|Upload|Download)$/;

/** Fields of a spec that suspend an object. */
const SWITCHES = ['suspend', 'suspended', 'pause', 'paused', 'stop', 'stopped', 'disable', 'disabled'];

/** KEDA has annotations for that. */
const PAUSE = 'autoscaling.keda.sh/paused';

/** An object that is being assessed. */
export class Subject {
  readonly object: Fields;
  readonly metadata: Fields;
  readonly status: Fields;
  readonly now: Date;
  readonly facts: KindFacts;

  /** @throws ShapeError if the object, its metadata or its status is not a map */
  constructor(object: unknown, now: Date, facts: KindFacts) {
    this.object = new Fields(object, '');
    this.metadata = this.object.map('metadata');
    this.status = this.object.map('status');
    this.now = now;
    this.facts = facts;
  }

  get spec(): Fields {
    return this.object.map('spec');
  }

  /** Whether the spec suspends the object, so that its controller may not look at it. */
  get isSuspended(): boolean {
    const annotations = this.metadata.map('annotations');
    const isPaused = /^true$/i.test(annotations.text(PAUSE)) || annotations.has(`${PAUSE}-replicas`);
    return isPaused || SWITCHES.some((name) => this.spec.value(name) === true);
  }

  /** Whether objects of the kind do some work and are then done, as a Job. */
  get kindEnds(): boolean {
    return ENDING.test(this.object.text('kind'));
  }

  get generation(): number | undefined {
    return this.metadata.integer('generation');
  }
}

/** Assesses an object that is not being deleted and whose status is up to date. */
export type HealthCheck = (subject: Subject) => Assessment;
