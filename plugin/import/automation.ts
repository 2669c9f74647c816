// What has to stay of Flux after the handover (docs/guides/from-flux.md, "Image automation").
import { posix } from 'node:path';
import type { KubeObject } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import {
  type CommandWords,
  type Foreign,
  type Imported,
  patchStep,
  pathOf,
} from '../../engine/import/imported.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import { type Definitions, inCheckout } from './definitions.ts';
import { markersIn } from './markers.ts';

const AUTOMATIONS = 'imageupdateautomations.image.toolkit.fluxcd.io';
const OF_FLUX = /^(?:HelmRelease|Kustomization|\w+Repository|HelmChart)$/;

export interface Automations {
  objects: KubeObject[];
  /** The files of the checkout that have a marker and go on deploying, such as plain manifests. */
  stillMarked: string[];
}

export function automationsIn(input: readonly Foreign[], definitions: Definitions): Automations {
  const objects = input.flatMap(({ object }) => (object.kind === 'ImageUpdateAutomation' ? object : []));
  const read = new Set(objects.length === 0 ? [] : input.flatMap(({ readFiles = [] }) => readFiles));
  const goesOn = (file: string): boolean =>
    markersIn(file, definitions).some(({ kind, name }) => name === '' || !OF_FLUX.test(kind));
  return { objects, stillMarked: [...read].filter(goesOn).map(inCheckout) };
}

const isWithin = (folder: string, path: string): boolean =>
  !posix.relative(`/${folder}`, `/${path}`).startsWith('..');

/**
 * A wider path could reach the markers of other clusters. So an automation whose path is still needed gets a copy.
 * @param folder of the Releases, in the checkout
 */
export function automationSteps(
  all: readonly Imported[],
  { objects, stillMarked }: Automations,
  folder: string,
): CommandWords[] {
  const marked = all.flatMap(({ markers = [], origins = [] }) =>
    markers.length === 0 ? [] : origins.map(inCheckout),
  );
  return objects.flatMap((object): CommandWords[] => {
    const { name, namespace = '' } = object.metadata;
    const path = pathOf(textAt(object, '/spec/update/path')) ?? '';
    if (isWithin(path, folder) || !marked.some((file) => isWithin(path, file))) return [];
    const spec = { update: { path: `./${folder}` } };
    // For an export, the files are not known.
    if (object.metadata.uid === undefined && !stillMarked.some((file) => isWithin(path, file)))
      return [patchStep(AUTOMATIONS, object.metadata, { spec })];
    const metadata = { name: `${name}-convoy`, labels: null, resourceVersion: null, uid: null };
    return [
      [
        ...['kubectl', '-n', namespace, 'get', AUTOMATIONS, name, '-o', 'json', '|'],
        ...[
          'kubectl',
          'patch',
          '--local',
          '-f',
          '-',
          '--type',
          'merge',
          '-p',
          JSON.stringify({ metadata, spec }),
        ],
        ...['-o', 'json', '|', 'kubectl', 'create', '-f', '-'],
      ],
    ];
  });
}

/** The last lines of the handover. */
export function farewellOf(all: readonly Imported[], automations: Automations | undefined): string[] {
  if (!all.some(({ from }) => from.object.apiVersion.includes('fluxcd'))) return [];
  const readers = all.flatMap(({ release }) =>
    (release?.spec.source.flux ?? release?.spec.content?.helm?.valuesSource?.flux)
      ? release.metadata.name
      : [],
  );
  const isKnown = (automations?.objects.length ?? 0) > 0;
  const reasons = [
    ...(readers.length === 0
      ? []
      : [`Keep source-controller, through which these Releases read: ${firstLines(readers, 5).join(', ')}.`]),
    ...(isKnown || all.some(({ markers = [] }) => markers.length > 0)
      ? [
          'Keep source-controller, image-reflector-controller and image-automation-controller, with the GitRepository of each automation.',
          ...(isKnown
            ? []
            : [
                'No ImageUpdateAutomation is in the input: set its spec.update.path to the folder of the Releases.',
              ]),
        ]
      : []),
  ];
  if (reasons.length === 0)
    return [
      'Deleting a namespace deletes its Releases with their objects. Uninstall Flux with --keep-namespace.',
    ];
  return [
    'A part of Flux has to stay.',
    ...reasons,
    'You can delete the Deployments kustomize-controller and helm-controller.',
  ];
}
