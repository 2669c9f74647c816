import { RenderError } from '../../engine/objects/errors.ts';
import type { TextFile } from '../../engine/source/files.ts';
import type { OfflineManifests } from './manifests.ts';
import { discreetly } from '../../engine/source/masked.ts';
import { withoutDecryptedValues } from '../../engine/source/encrypted.ts';

/**
 * Renders manifests without an error that could quote a decrypted value.
 * @returns `blind`: the result with other text in place of these values, if there are any and that can be rendered
 * @throws RenderError, and the other errors of `render`
 */
export async function withoutDecrypted<Result>(
  { texts, secrets, decrypted, blind }: OfflineManifests,
  render: (texts: readonly TextFile[]) => Promise<Result>,
): Promise<{ result: Result; blind?: Result }> {
  const renderMasked = (): Promise<Result> => blind().then(render);
  const result = await discreetly(
    (isMasked) => (isMasked ? renderMasked() : render(texts)),
    withoutDecryptedValues({ secrets, files: decrypted }),
  );
  if (secrets.length === 0) return { result };
  try {
    return { result, blind: await renderMasked() };
  } catch (error) {
    if (error instanceof RenderError) return { result };
    throw error;
  }
}
