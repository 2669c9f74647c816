import { RenderError } from '../../engine/objects/errors.ts';
import type { TextFile } from '../../engine/source/files.ts';
import type { OfflineManifests } from './manifests.ts';

/**
 * Renders manifests without an error that could quote a decrypted value.
 * @returns `blind`: the result with other text in place of these values, if there are any and that can be rendered
 * @throws RenderError, and the other errors of `render`
 */
export async function withoutDecrypted<Result>(
  { texts, secrets, decrypted, blind }: OfflineManifests,
  render: (texts: readonly TextFile[]) => Promise<Result>,
): Promise<{ result: Result; blind?: Result }> {
  if (secrets.length === 0) return { result: await render(texts) };
  const refusal = (error: unknown): RenderError => {
    if (error instanceof RenderError) return error;
    throw error;
  };
  const [result, other] = [await render(texts).catch(refusal), await blind().then(render).catch(refusal)];
  if (!(result instanceof RenderError))
    return other instanceof RenderError ? { result } : { result, blind: other };
  if (other instanceof RenderError) throw other;
  throw (await import('../../source/sops/decryption.ts')).undisclosed(decrypted);
}
