/** True for the status in language.test.ts, also for the API server (test/integration/api/cel.test.ts). */
export const OPTIONALS = [
  'self.status.?replicas.orValue(0) == 3 && self.status.?missing.orValue(7) == 7',
  'self.?status.?replicas.hasValue() && !self.status.?missing.hasValue()',
  "self.?status.conditions[1].reason.value() == 'Late'",
  "self.?status.conditions[0].reason.orValue('none') == 'none'",
  '!self.status.conditions[?2].hasValue() && !self.status.conditions[?-1].hasValue()',
  "!self.?status.conditions[2].reason.hasValue() && !self.?status.labels['c'].hasValue()",
  "self.status.labels[?'a'] == optional.of('x') && self.status.labels[?'c'] == optional.none()",
  "self.status.labels[?'a'] != optional.of('y') && self.status.?missing != optional.of(0)",
  "self.status.labels[?'c'].or(self.status.labels[?'b']).or(optional.of('z')).value() == 'y'",
  'self.status.?replicas.orValue(self.status.missing) == 3',
  'self.status.?missing.orValue(self.status.?missing.orValue(self.status.?replicas.orValue(0))) == 3',
  'has(self.?status.replicas) && !has(self.?status.missing)',
  "self.status.?conditions.orValue([]).exists(c, c.?reason.orValue('') == 'Late')",
  "self.status.conditions.map(c, c.?reason.orValue('-')) == ['-', 'Late']",
  '(self.status.replicas > 3 ? optional.of(1) : self.status.?missing).orValue(2) == 2',
  '(self.status.?missing.value() == 1 || true) && {1: 2}[?1].hasValue()',
];
