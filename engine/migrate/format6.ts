// From format 6 to 7.
import type { Step } from './step.ts';

/** The history lacks `unproven`. An entry that came after `lastHealthy` would have replaced it if it had been healthy. */
export const FROM_6: Step = {
  release: ({ status }) => {
    const { history, lastHealthy } = status;
    if (history === undefined || lastHealthy === undefined) return status;
    const healthy = history.findIndex(({ renderRef }) => renderRef === lastHealthy.renderRef);
    const marked = history.map((entry, index) =>
      (healthy === -1 ? entry.appliedAt > lastHealthy.at : index < healthy)
        ? { ...entry, unproven: true }
        : entry,
    );
    return { ...status, history: marked };
  },
};
