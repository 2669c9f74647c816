// Which values of a Secret somebody has edited, so that going back keeps them (docs/reference/content-helm.md, "Rotate a password").
import { EDITED_KEYS } from '../../api/annotations.ts';
import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { appliedBy, managedFieldsOf } from './mark.ts';
import { isOfTool } from './takeOver.ts';

/** As the annotation has them. */
export function editedKeysIn({ metadata }: KubeObject): string[] {
  return metadata.annotations?.[EDITED_KEYS]?.split(',').filter((key) => key !== '') ?? [];
}

/** The keys that Convoy has applied with the value that somebody else had written. A version that changes the value ends that. */
export function sharedKeysIn(secret: KubeObject): string[] {
  const others = managedFieldsOf(secret).filter(
    (entry) => entry.manager !== FIELD_MANAGER && !isOfTool(entry),
  );
  return Object.keys(appliedBy(secret, FIELD_MANAGER)?.fieldsV1?.['f:data'] ?? {})
    .filter(
      (field) => field !== '.' && others.some(({ fieldsV1 }) => fieldsV1?.['f:data']?.[field] !== undefined),
    )
    .map((field) => field.slice('f:'.length))
    .sort();
}
