// The names of Kubernetes: a DNS label, such as a namespace, and a DNS subdomain, which most objects have.
export const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
export const LABEL_PATTERN = `^${LABEL}$`;
export const NAME_PATTERN = `^${LABEL}(\\.${LABEL})*$`;

const [IS_LABEL, IS_NAME] = [new RegExp(LABEL_PATTERN), new RegExp(NAME_PATTERN)];

export function isDnsLabel(text: string): boolean {
  return text.length <= 63 && IS_LABEL.test(text);
}

export function isDnsName(text: string): boolean {
  return text.length <= 253 && IS_NAME.test(text);
}
