import type { LeftData } from '../../api/inventory.ts';
import { stillLeft } from '../../apply/delete/leftData.ts';
import { leftDataText } from '../../engine/status/warnings.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import type { Session } from '../session/session.ts';
import { asTarget } from '../session/target.ts';

/**
 * A line for each Release that a parent or set has removed, with the data that is still left. No watch tells the controller when that is
 * deleted or adopted. Data on another cluster is named as it was left.
 */
export async function leftDataLines(session: Session, all: readonly LeftData[]): Promise<string[]> {
  const home = asTarget(session, session, new Discovery(session.transport));
  const lines: string[] = [];
  for (const left of all) {
    const objects =
      left.cluster === undefined
        ? await stillLeft(home, left.objects, new AbortController().signal)
        : left.objects;
    if (objects.length > 0) lines.push(leftDataText({ ...left, objects }));
  }
  return lines;
}
