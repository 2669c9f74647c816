import { API_VERSION, GROUP, RESOURCES, VERSION } from './group.ts';
import type { KindDefinition, PrinterColumn } from './kind.ts';
import type { KubeObject } from './object.ts';
import { type KeywordRule, OWN_KEYWORDS, RULES_KEYWORD } from './schema.ts';
import { FORMAT, FORMAT_OF_CRD } from './format.ts';

type Json = Record<string, unknown>;

/** Returns the schema of a whole object: spec, status and the common fields. */
export function kindSchema(kind: KindDefinition): Json {
  return {
    type: 'object',
    description: kind.description,
    ...(kind.specOptional === true ? {} : { required: ['spec'] }),
    properties: {
      apiVersion: { type: 'string', description: `Always ${API_VERSION}.` },
      kind: { type: 'string', description: `Always ${kind.kind}.` },
      metadata: { type: 'object' },
      spec: kind.spec,
      ...(kind.status === undefined ? {} : { status: kind.status }),
    },
  };
}

/** Returns the CustomResourceDefinition of a kind. */
export function customResourceDefinition(kind: KindDefinition): KubeObject {
  const { plural, namespaced } = RESOURCES[kind.kind];
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${GROUP}`, annotations: { [FORMAT_OF_CRD]: String(FORMAT) } },
    spec: {
      group: GROUP,
      scope: namespaced ? 'Namespaced' : 'Cluster',
      names: {
        kind: kind.kind,
        listKind: `${kind.kind}List`,
        plural,
        singular: kind.singular,
        shortNames: [kind.shortName],
        categories: ['convoy'],
      },
      versions: [
        {
          name: VERSION,
          served: true,
          storage: true,
          ...(kind.status === undefined ? {} : { subresources: { status: {} } }),
          additionalPrinterColumns: kind.columns.map(printerColumn),
          schema: { openAPIV3Schema: structural(kindSchema(kind)) },
        },
      ],
    },
  };
}

function printerColumn({ name, type, jsonPath, description, wide }: PrinterColumn): Json {
  return { name, type, jsonPath, description, ...(wide === true ? { priority: 1 } : {}) };
}

/**
 * Converts a schema into one that the API server accepts: without our own keywords and the TypeScript side of the
 * rules. Defaults that Convoy applies itself are added to the description, where `kubectl explain` shows them.
 */
function structural(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(structural);
  if (typeof schema !== 'object' || schema === null) return schema;
  const own: readonly string[] = Object.values(OWN_KEYWORDS);
  const kept = Object.entries(schema).filter(([keyword]) => !own.includes(keyword));
  return Object.fromEntries(
    kept.map(([keyword, value]) => [keyword, structuralValue(keyword, value, schema)]),
  );
}

function structuralValue(keyword: string, value: unknown, schema: object): unknown {
  if (keyword === RULES_KEYWORD)
    return (value as KeywordRule[]).map(({ rule, message }) => ({ rule, message }));
  if (keyword === 'description' && OWN_KEYWORDS.default in schema && typeof value === 'string') {
    return `${value} Default: ${String(schema[OWN_KEYWORDS.default])}.`;
  }
  return structural(value);
}
