// The two steps that read the content of a chart: `identify` says what the input is, and `template` renders it.
// The controller runs them in a sandbox, which cannot reach the cluster. So `template` returns what it needs from there, and is called again with it.
import { withDecryption } from '../sops/decryption.ts';
import type { IdentifyStep, Identified, TemplateStep, Templated } from './stepData.ts';
import { identify } from './identify.ts';
import { renderChart } from './renderStep.ts';

export interface ChartSteps {
  /** @throws RenderError, SourceError */
  identify: (step: IdentifyStep) => Promise<Identified>;
  /** @throws RenderError, SourceError */
  template: (step: TemplateStep) => Promise<Templated>;
}

/** Runs the steps in this process. @param signal ends helm */
export function chartSteps(signal: AbortSignal): ChartSteps {
  return {
    identify: async (step) =>
      (await withDecryption(step.source.keys, (decryption) => identify(step, decryption, signal))).result,
    template: async (step) =>
      (await withDecryption(step.source.keys, (decryption) => renderChart(step, decryption, signal))).result,
  };
}
