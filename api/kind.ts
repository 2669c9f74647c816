import type { TSchema } from 'typebox';
import type { ConvoyKind } from './group.ts';

export interface PrinterColumn {
  name: string;
  type: 'string' | 'integer' | 'boolean' | 'date';
  jsonPath: string;
  /** If true, the column is shown only with `-o wide`. */
  wide?: boolean;
  description: string;
}

/** Definition of one kind, from which its CRD, validator and documentation are generated. */
export interface KindDefinition {
  kind: ConvoyKind;
  singular: string;
  shortName: string;
  description: string;
  spec: TSchema;
  /** Set for Cluster, where a missing spec means the local cluster. */
  specOptional?: true;
  /** Absent for kinds that only store data. */
  status?: TSchema;
  columns: readonly PrinterColumn[];
}

export function column(
  name: string,
  jsonPath: string,
  description: string,
  type: PrinterColumn['type'] = 'string',
): PrinterColumn {
  return { name, type, jsonPath, description };
}

/** A column that is shown only with `-o wide`. */
export function wideColumn(...parts: Parameters<typeof column>): PrinterColumn {
  return { ...column(...parts), wide: true };
}

/** JSON path to a field of one condition. */
export function ofCondition(type: string, field: 'status' | 'reason' | 'message'): string {
  return `.status.conditions[?(@.type=="${type}")].${field}`;
}

export const AGE = column('Age', '.metadata.creationTimestamp', 'Time since creation', 'date');
