import { type RenderContent, type RenderOptions, renderTexts } from '../../../../engine/render/render.ts';
import { selectFiles, type SourceFile } from '../../../../engine/source/files.ts';

export const render = (files: readonly SourceFile[], content: RenderContent, options: RenderOptions) =>
  renderTexts(selectFiles(files, content.path ?? '.'), options);
