import { expect, test } from 'vitest';
import { partOfChart, withCallsPiped } from '../../../../engine/chart/templates.ts';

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

const piped = (template: string) => withCallsPiped(template, new Map([['lookup', 'F']]));

test.each([
  ['{{ lookup a b }} lookup', '{{ list a b  | F}} lookup'],
  ['{{- $s := lookup "}}" (f "|" (g)) -}}', '{{- $s := list "}}" (f "|" (g)) | F -}}'],
  ['{{ if (lookup a (lookup b).x).data }}', '{{ if (list a (list b | F).x | F).data }}'],
  ['{{ $name | lookup a | toYaml }}', '{{ $name | list a  | F| toYaml }}'],
  ['{{/* it\'s "a */}}{{ lookup\n  a}}', '{{/* it\'s "a */}}{{ list\n  a | F}}'],
  ["{{ eq '\"' (lookup a) }}", "{{ eq '\"' (list a | F) }}"],
])('The calls in %s are replaced', (template, replaced) => {
  expect(piped(template)).toBe(replaced);
});

test.each([
  'lookup {{ .Values.lookup }} {{ $lookup }} {{ lookups }} lookup',
  '{{ "{{ lookup }}" }}',
  '{{`{{ a }} {{ lookup a | date }}`}}',
  '{{ "{{" }} lookup {{ "}}" }}',
  '{{/* lookup */}}',
])('%s stays as it is', (template) => {
  expect(piped(template)).toBe(template);
});
