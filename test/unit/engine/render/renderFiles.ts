import type { Content } from '../../../../api/release.ts';
import { type RenderOptions, renderTexts } from '../../../../engine/render/render.ts';
import { selectFiles, type SourceFile } from '../../../../engine/source/files.ts';

export const render = (files: readonly SourceFile[], content: Content, options: RenderOptions) =>
  renderTexts(selectFiles(files, content.path ?? '.'), options);
