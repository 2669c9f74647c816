import type { SourceObject } from '../../engine/objects/kubeObject.ts';

/** An error or warning about a file. */
export interface LintFinding {
  severity: 'error' | 'warning';
  /** The file and its line, or the folder that was rendered and its template. */
  where: string;
  /** Undefined if it is about a whole file or folder. */
  object: string | undefined;
  message: string;
}

/** The objects of a file, a chart or a kustomization, and the findings of reading them. */
export interface LintPart {
  files: number;
  objects: SourceObject[];
  findings: LintFinding[];
  /** Hides decrypted values in a text. */
  say?: (text: string) => string;
}
