import { parseArgs } from 'node:util';
import { KubeClient } from '../../../kube/client.ts';
import { connect, loadConfig } from '../../../kube/config/config.ts';
import { PODS } from '../../../kube/resource.ts';
import { listWatchOf } from '../../../kube/watch/listWatch.ts';
import { Reflector, type ReflectorFault } from '../../../kube/watch/reflector.ts';
import { Agenda } from './agenda.ts';
import { type Node, NODES, simulateNodes } from './nodes.ts';
import type { Pod } from './pod.ts';
import { SimulatedPods } from './pods.ts';

// Stands in for kwok, which only Go can build: simulates nodes and pods until it is killed.

const { values } = parseArgs({ options: { kubeconfig: { type: 'string' }, 'pods-of': { type: 'string' } } });
const { kubeconfig, 'pods-of': podsOf } = values;
if (kubeconfig === undefined) throw new Error('--kubeconfig is missing');

const transport = connect(await loadConfig({ kubeconfig }), { userAgent: 'simulator' });
const client = new KubeClient(transport);
const agenda = new Agenda((error) => console.error('a write failed and is repeated:', error));
const onFault = ({ during, error }: ReflectorFault): void => console.error(`${during} failed:`, error);
const nodes = new Reflector<Node>(listWatchOf(client, NODES), { onFault });
const pods = new Reflector<Pod>(listWatchOf(client, PODS), { onFault });
const simulated = new SimulatedPods({ transport, agenda, podsOf, nodeOf: (name) => nodes.get(name) });

nodes.addHandler(simulateNodes(client, agenda));
nodes.addHandler({
  // The two watches are independent, so a pod can arrive before its node.
  onAdd: ({ metadata }) => {
    for (const pod of pods.list()) if (pod.spec.nodeName === metadata.name) simulated.see(pod);
  },
});
pods.addHandler({
  onAdd: (pod) => simulated.see(pod),
  onUpdate: (pod) => simulated.see(pod),
  onDelete: (pod) => simulated.forget(pod),
});

const { signal } = new AbortController();
await Promise.all([nodes.run(signal), pods.run(signal)]);
