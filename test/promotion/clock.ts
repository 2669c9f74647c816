// The simulation counts time in seconds since a Monday.
const START_MS = Date.UTC(2027, 0, 4);

export const TICK = 10;

export const msAt = (seconds: number): number => START_MS + seconds * 1000;
export const dateAt = (seconds: number): Date => new Date(msAt(seconds));
export const secondsAt = (ms: number): number => (ms - START_MS) / 1000;
