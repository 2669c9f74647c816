// The notifications that the other tool sends about an application. They end with the handover.
import { firstLines } from '../../api/text.ts';
import { textAt } from '../objects/pointer.ts';
import { Fields, type Finding } from './fields.ts';
import type { Foreign } from './imported.ts';

const SUBSCRIPTION = /^notifications\.argoproj\.io\/subscri|recipients\.argocd-notifications\.argoproj\.io$/;

/** Names no recipient, which may be an address with a token. */
export function subscriptionsOf({ object }: Foreign, input: readonly Foreign[]): Finding[] {
  const { kind, metadata } = object;
  const subscribed = (annotations: object | undefined): string[] =>
    Object.keys(annotations ?? {})
      .filter((name) => SUBSCRIPTION.test(name))
      .map((name) => name.replace('notifications.argoproj.io/', ''));
  const project = textAt(object, '/spec/project') ?? textAt(object, '/spec/template/spec/project');
  const template = Fields.of(object['spec'], '', []).at('template').at('metadata');
  const names = [
    ...subscribed(metadata.annotations),
    ...subscribed(template.textMap('annotations')),
    ...input.flatMap(({ object: other }) => {
      const { name, annotations } = other.metadata;
      if (other.kind === 'AppProject' && name === project)
        return subscribed(annotations).map((one) => `${one} of AppProject ${name}`);
      if (other.kind !== 'Alert') return [];
      const isAbout = Fields.of(other['spec'], '', [])
        .list('eventSources')
        .some(
          (source) =>
            source.text('kind') === kind &&
            [metadata.name, '*'].includes(source.text('name') ?? '') &&
            (source.text('namespace') ?? other.metadata.namespace) === metadata.namespace,
        );
      return isAbout ? `Alert ${name}` : [];
    }),
  ];
  const why = `these subscriptions end: ${firstLines(names, 5).join(', ')}. Set spec.notifications instead (docs/guides/notifications.md)`;
  return names.length === 0 ? [] : [{ field: 'its notifications', fate: 'differs', why }];
}
