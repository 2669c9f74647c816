import { expect, test } from 'vitest';
import { partOfChart, withoutState } from '../../../../engine/render/templates.ts';

test.each([
  ['shop/templates/a/b.yaml', 'template'],
  ['shop/charts/db/charts/common/templates/_a.tpl', 'template'],
  ['shop/charts/db/templates/NOTES.txt', 'notes'],
  ['shop/charts/db-1.0.0.tgz', 'dependency'],
  ['shop/values.yaml', 'data'],
  ['shop/crds/a.yaml', 'data'],
  ['shop/files/templates/NOTES.txt', 'data'],
  ['shop/files/charts/a.tgz', 'data'],
  ['shopping/templates/a.yaml', undefined],
])('%s is %s', (path, part) => {
  expect(partOfChart(path, 'shop')).toBe(part);
});

test.each([
  ['{{ now }} now {{- (lookup "v1" "now") | a -}}', '{{ index }} now {{- (index "v1" "now") | a -}}'],
  ['{{ printf "}}" now }}', '{{ printf "}}" index }}'],
  ['{{/* it\'s "a */}}{{ now }}', '{{/* it\'s "a */}}{{ index }}'],
  ["{{ eq '\"' now }}", "{{ eq '\"' index }}"],
])('The calls in %s are replaced', (template, replaced) => {
  expect(withoutState(template)).toBe(replaced);
});

test.each([
  'now {{ .Values.now }} {{ $now }} lookup',
  '{{ "{{ now }}" }}',
  '{{`{{ a }} {{ now | date }}`}}',
  '{{ "{{" }} now {{ "}}" }}',
  '{{/* now */}}',
])('%s stays as it is', (template) => {
  expect(withoutState(template)).toBe(template);
});
