// What the controller answers when `doctor` asks whether its Prometheus servers work.

export const PROMETHEUS_CHECK_PATH = '/prometheus';

/** Anybody may ask, so a state is one of these words, and never a text that could have an address or a login. */
export type ServerState = 'Answers' | 'Unreachable' | 'LoginRejected' | 'TokenUnreadable' | 'BadAnswer';

export interface PrometheusCheckAnswer {
  servers: { name: string; state: ServerState }[];
}
