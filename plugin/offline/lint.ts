import { GROUP } from '../../api/group.ts';
import { describe, groupOf, keyOf, type KubeObject } from '../../api/object.ts';
import { annotationNameWarnings } from '../../engine/admission/annotationNames.ts';
import { type Review, reviewSchema } from '../../engine/admission/review.ts';
import { reviewObject } from '../../engine/admission/reviewObject.ts';
import { syncRequestProblem } from '../../engine/admission/syncRequest.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { invalidText } from '../../engine/plan/annotations.ts';
import { planOf } from '../../engine/plan/plan.ts';
import { objectsOfFile } from '../../engine/render/toObjects.ts';
import { type SourceObject } from '../../engine/objects/kubeObject.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { ignoredArgoAnnotations } from '../../engine/render/argoObjects.ts';

/** An error or warning about a file. */
export interface LintFinding {
  severity: 'error' | 'warning';
  /** The file, and the number of the document if there are several. */
  where: string;
  /** Undefined if the file could not be parsed. */
  object: string | undefined;
  message: string;
}

export interface LintReport {
  files: number;
  objects: number;
  findings: LintFinding[];
}

/**
 * Reports offline what the admission webhook would report for the objects in files. Objects of Convoy are validated completely,
 * all others only for their Convoy annotations.
 * @param namespace for objects that have none
 */
export async function lint(files: readonly TextFile[], namespace: string): Promise<LintReport> {
  const report: LintReport = { files: files.length, objects: 0, findings: [] };
  for (const file of files) {
    const read = objectsIn(file);
    report.findings.push(...read.findings);
    report.objects += read.objects.length;
    for (const source of read.objects) report.findings.push(...(await findingsOf(source, namespace)));
  }
  return report;
}

/** Parses a file. An invalid one becomes a finding, so that the other files are still checked. */
function objectsIn(file: TextFile): { objects: SourceObject[]; findings: LintFinding[] } {
  try {
    return { objects: objectsOfFile(file), findings: [] };
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    const findings = error.problems.map(({ where, what, remedy }) => ({
      ...{ severity: 'error' as const, where, object: undefined },
      message: `${what}: ${remedy}`,
    }));
    return { objects: [], findings };
  }
}

async function findingsOf({ object, where }: SourceObject, namespace: string): Promise<LintFinding[]> {
  const isOurs = groupOf(object.apiVersion) === GROUP;
  const { problems, warnings } = isOurs ? await reviewOurs(object, namespace) : reviewOther(object);
  const about = { where, object: describe(keyOf(object)) };
  return [
    ...problems.map((message) => ({ ...about, severity: 'error' as const, message })),
    ...warnings.map((message) => ({ ...about, severity: 'warning' as const, message })),
  ];
}

async function reviewOurs(object: KubeObject, namespace: string): Promise<Review> {
  const request = syncRequestProblem(object, undefined);
  const review =
    (await reviewObject(object, object.metadata.namespace ?? namespace)) ?? (await reviewSchema(object));
  return { ...review, problems: [...(request === undefined ? [] : [request]), ...review.problems] };
}

function reviewOther(object: KubeObject): Review {
  return {
    problems: [],
    warnings: [
      ...planOf([object], undefined).invalid.map(invalidText),
      ...annotationNameWarnings(object.metadata, 'rendered object'),
      ...ignoredArgoAnnotations([object]),
    ],
  };
}
